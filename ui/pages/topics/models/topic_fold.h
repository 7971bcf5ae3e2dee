#pragma once

#include "core/investigation/topic_files/topic_state_fold.h"
#include "core/workbench/topics/topic_reading.h"

#include <QObject>

#include <functional>
#include <memory>

namespace brokerscope {

// Passes the batches of a topic to a function, in a thread of its own. It builds no rows and keeps nothing. GUI
// thread; the registry must outlive it.
class TopicFold : public QObject {
    Q_OBJECT

public:
    using TakeEntry = std::function<bool(const TopicEntry&)>;  // false: it has enough

    using QObject::QObject;

    // In place of an earlier one. `pauseAfterBytes`: as in TopicScan.
    void start(const SchemaRegistry& registry, std::unique_ptr<TopicSource> source, TakeEntry take,
               std::uint64_t pauseAfterBytes = 0);
    void clear();  // no signal follows
    void setPaused(bool isPaused);

    bool isRunning() const { return m_reading != nullptr; }  // paused or not
    const TopicReadingStatus& status() const { return m_status; }

Q_SIGNALS:
    void progressed();
    void finished();  // the function is not called any more

private:
    void update();

    TopicReadingStatus m_status;
    std::unique_ptr<TopicReading> m_reading;
};

}  // namespace brokerscope
