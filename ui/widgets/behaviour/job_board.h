#pragma once

#include <QString>

#include <functional>

class QObject;

namespace brokerscope {

// Where a window tells of its long work, whatever page is shown: a direct child of the topmost object. GUI thread.
class JobBoard {
public:
    virtual void showJob(QObject& owner, const QString& text, std::function<void()> cancel) = 0;

protected:
    ~JobBoard() = default;
};

// Tells the board above `owner`, if there is one, how far its work is; an empty text: it is over. `cancel` is not
// called once the owner is gone; the first one that an owner gives is kept. GUI thread.
void tellJob(QObject& owner, const QString& text, std::function<void()> cancel = {});

}  // namespace brokerscope
