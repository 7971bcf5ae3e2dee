#include "ui/pages/topics/models/topic_fold.h"

#include "core/workbench/topics/topic_scan.h"

namespace brokerscope {

void TopicFold::start(const SchemaRegistry& registry, std::unique_ptr<TopicSource> source, TakeEntry take,
                      std::uint64_t pauseAfterBytes) {
    clear();
    TopicScan scan;
    scan.takeEntry = std::move(take);
    scan.buildsRows = false;
    scan.pauseAfterBytes = pauseAfterBytes;
    m_reading = std::make_unique<TopicReading>(registry, std::move(source), TopicRowOptions(), std::move(scan));
    m_reading->setNotice([this] { QMetaObject::invokeMethod(this, &TopicFold::update, Qt::QueuedConnection); });
    m_reading->start();
    Q_EMIT progressed();
}

void TopicFold::clear() {
    m_reading.reset();
    m_status = {};
}

void TopicFold::setPaused(bool isPaused) {
    if (m_reading != nullptr) {
        m_reading->setPaused(isPaused);
        update();
    }
}

void TopicFold::update() {
    if (m_reading == nullptr) {
        return;
    }
    m_reading->take();  // asks for the next notice
    m_status = m_reading->status();
    if (m_status.isOver) {
        m_reading.reset();
        Q_EMIT finished();
    } else {
        Q_EMIT progressed();
    }
}

}  // namespace brokerscope
