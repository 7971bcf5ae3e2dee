#pragma once

#include <QString>

class QWidget;

namespace brokerscope {

// What a dialog that asks where to save a file shows.
struct SaveQuestion {
    QString title;
    QString first;   // the path that it begins with
    QString filter;  // "Requests (*.request)"
    QString suffix;  // of names that have none, without its dot
};
// The path; empty: the user thought better of it. That a file is replaced is asked by its whole name, the suffix that
// was added included. GUI thread, which waits.
QString askForSavePath(QWidget* parent, const SaveQuestion& question);

}  // namespace brokerscope
