#pragma once

#include "ui/models/draft/invalid_input.h"

#include <QHash>
#include <QObject>
#include <QTimer>

namespace brokerscope {

class ComposePage;

// Keeps the request of the Compose page from being sent, saved or exported while any of its editors has invalid input.
// GUI thread. It is a child of the page.
class InputGuard : public QObject {
    Q_OBJECT

public:
    explicit InputGuard(ComposePage& page);

    QString problem() const;  // names the first invalid field and what it takes; empty: there is none
    // If there is a problem, shows it after the sentence `outcome`, and selects its field.
    bool blocks(const QString& outcome);

Q_SIGNALS:
    void metadataWanted();  // a topic name was entered that the cached metadata does not have

private:
    struct Problem {
        QString message;
        QWidget* editor = nullptr;
        QString path = {};  // in the form
    };

    Problem firstProblem() const;
    QStringList unknownTopics() const;
    void followEdit();

    ComposePage& m_page;
    QStringList m_unknownTopics;
    QTimer m_refreshDelay;
    QString m_outcome;   // of the message that blocks() showed last
    QString m_reported;  // its problem
};

}  // namespace brokerscope
