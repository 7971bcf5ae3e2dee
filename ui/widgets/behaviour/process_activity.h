#pragma once

#include <QObject>

namespace brokerscope {

// Declares work whose timers must run on time while the windows are hidden. While one is active, macOS exempts the
// process from App Nap; the machine may still sleep. Other systems need nothing. GUI thread.
class ProcessActivity : public QObject {
    Q_OBJECT

public:
    // The object is named after `reason`, which macOS shows in its diagnostics.
    ProcessActivity(const QString& reason, QObject* parent);
    ~ProcessActivity() override;

    void setActive(bool isActive);
    bool isActive() const { return m_token != nullptr; }

private:
    void* m_token = nullptr;
};

}  // namespace brokerscope
