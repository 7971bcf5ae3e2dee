#pragma once

#include <QTextLayout>

class QPlainTextEdit;

namespace brokerscope {

struct Palette;

// The colours of the names, strings, numbers and literals in a line of JSON. None for a line that cannot be JSON.
QList<QTextLayout::FormatRange> jsonFormats(QStringView line, const Palette& colours, bool beginsInString = false);

// Colours the JSON in an editor so, in its palette. Very long texts stay plain. GUI thread.
void addJsonColours(QPlainTextEdit& editor);

}  // namespace brokerscope
