#pragma once

#include <QByteArray>

namespace brokerscope {

// A part that shares out its room by itself until somebody does so by hand; only that is remembered. GUI thread.
class HandSized {
public:
    virtual QByteArray handState() const = 0;  // empty: nobody did
    virtual void restoreHandState(const QByteArray& state) = 0;

protected:
    ~HandSized() = default;
};

}  // namespace brokerscope
