#pragma once

class QPlainTextEdit;

namespace brokerscope {

// Colours the names, strings, numbers and literals of the JSON in an editor, in its palette. Lines that cannot be
// JSON, and very long texts, stay plain. GUI thread.
void addJsonColours(QPlainTextEdit& editor);

}  // namespace brokerscope
