#pragma once

#include <QStringList>

class QWidget;

namespace brokerscope {

// The texts that are shown in `window` with less room than they need: of labels, buttons, titles of columns and hints
// in empty fields, and the first cut cell of each column of a table that has unused room elsewhere. What is made to
// give way (ElidedLabel, other cells) or can be scrolled to is not among them. For tests and the tour of pictures, once
// the window is laid out. GUI thread.
QStringList cutTexts(const QWidget& window);

// Rows of the lists, trees and tables in view that differ but are painted alike, each as "A looks like B". A name in
// the first column must differ by itself.
QStringList lookalikeRows(const QWidget& window);

}  // namespace brokerscope
