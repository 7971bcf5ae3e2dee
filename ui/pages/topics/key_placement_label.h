#pragma once

#include "ui/pages/topics/models/topic_rows_model.h"

#include "core/records/writing/partitioner.h"
#include <QLabel>
#include <QTimer>

namespace brokerscope {

// Warns if no partitioner fits the loaded keys, or if a key is in several partitions. Hidden otherwise, and for
// internal topics. GUI thread; the model outlives it.
class KeyPlacementLabel : public QLabel {
    Q_OBJECT

public:
    KeyPlacementLabel(const TopicRowsModel& model, QWidget* parent);

    void begin(int partitions);  // of the topic that is read next; 0: not known
    void refreshSoon();
    // As KeyPlacement::partitioner(). It checks the keys at once if there is no result yet.
    std::optional<Partitioner> partitioner(Partitioner fallback) const;

protected:
    void changeEvent(QEvent* event) override;

private:
    void refresh();
    void showText();

    const TopicRowsModel& m_model;
    int m_partitions = 0;
    QString m_text;
    std::optional<Partitioner> m_partitioner = Partitioner::Java;
    bool m_isWarning = false;
    QTimer m_delay;
    LatestWork m_work;
};

}  // namespace brokerscope
