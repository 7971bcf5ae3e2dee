#pragma once

#include "ui/models/draft/invalid_input.h"

#include <QHash>
#include <QObject>
#include <QTimer>

namespace brokerscope {

class DeliveryBar;
class DraftModel;
class MessageBar;
class RequestPane;
class TargetBox;

// Keeps the request of the Compose page from being sent, saved or exported while any of its editors has invalid input.
// GUI thread.
class InputGuard : public QObject {
    Q_OBJECT

public:
    InputGuard(DraftModel& draft, RequestPane& request, TargetBox& target, DeliveryBar& delivery, MessageBar& messages,
               QWidget& parent);

    QString problem() const;  // names the first invalid field and what it takes; empty: there is none
    // If there is a problem, shows it after the sentence `outcome`, and selects its field.
    bool blocks(const QString& outcome);
    // These also object to a topic whose id is not known. Such a request can be saved and exported.
    QString sendProblem() const;
    bool blocksSending(const QString& outcome);

Q_SIGNALS:
    void metadataWanted();  // a topic name was entered that the cached metadata does not have

private:
    struct Problem {
        QString message;
        QWidget* editor = nullptr;
        QString path = {};  // in the form
    };

    Problem firstProblem() const;
    QStringList topicsWithoutId() const;
    QString missingTopicProblem() const;
    QStringList unknownTopics() const;  // those, and invalid texts in place of an id
    void followEdit();

    DraftModel& m_draft;
    RequestPane& m_request;
    TargetBox& m_target;
    DeliveryBar& m_delivery;
    MessageBar& m_messages;
    const QWidget& m_parent;
    QStringList m_unknownTopics;
    QTimer m_refreshDelay;
    QString m_outcome;   // of the message that blocks() showed last
    QString m_reported;  // its problem
};

}  // namespace brokerscope
