#pragma once

#include <QModelIndex>
#include <QWidget>

class QLineEdit;

namespace brokerscope {

class DraftModel;
class ProblemOutline;

// Asks for the group and the topic of a request that joins a group, and writes them into the draft. The topic is
// disabled unless the draft subscribes to exactly one. GUI thread. The model must outlive it.
class JoinBar : public QWidget {
    Q_OBJECT

public:
    JoinBar(DraftModel& draft, QWidget* parent);

    // It is shown while this is true and the draft is a JoinGroup, ConsumerGroupHeartbeat or ShareGroupHeartbeat.
    void setOffered(bool isOffered);
    void focusGroup();  // does nothing while it is hidden

private:
    QLineEdit* addField(const QString& label, const QString& entity);
    QModelIndex valueAt(const char* path) const;
    std::optional<QString> subscribedTopic() const;
    void read();
    void writeTopic(const QString& topic);

    DraftModel& m_draft;
    QLineEdit* m_group = nullptr;
    QLineEdit* m_topic = nullptr;
    ProblemOutline* m_unknownTopic = nullptr;
    bool m_isOffered = true;
    bool m_isReading = false;
};

}  // namespace brokerscope
