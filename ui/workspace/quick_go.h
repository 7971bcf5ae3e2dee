#pragma once

#include "ui/widgets/search_field.h"

#include <functional>
#include <vector>

class QCompleter;
class QStandardItemModel;

namespace brokerscope {

// Somewhere to go, or something to do.
struct Destination {
    QString name;    // what is typed for it
    QString detail;  // what it is: "topic", "API 3", a shortcut
    QString icon;
    std::function<void()> go;
    QString requiredWord = {};  // it is offered only if this word is typed whole; empty: none
};

// The command palette. Typing offers the destinations that have every word, those that are called so first, then those
// that begin so, else in the order in which they were given; Enter takes the chosen one. GUI thread.
class QuickGo : public SearchField {
    Q_OBJECT

public:
    explicit QuickGo(QWidget* parent = nullptr);

    void setDestinations(std::vector<Destination> destinations);
    QStringList offers() const;

Q_SIGNALS:
    void destinationsWanted();  // somebody begins to type
    void explanationWanted(const QString& error);

private:
    void offer();
    void take(int row);

    std::vector<Destination> m_destinations;
    std::vector<const Destination*> m_offered;
    bool m_isTyping = false;
    Destination m_explanation;
    QStandardItemModel* m_entries;
    QCompleter* m_completer;
};

}  // namespace brokerscope
