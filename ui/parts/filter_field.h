#pragma once

#include "core/base/error.h"
#include "core/value/filter/filter_vocabulary.h"
#include "ui/widgets/problem_outline.h"
#include "ui/widgets/search_field.h"

#include <vector>

class QCompleter;
class QStandardItemModel;

namespace brokerscope {

class ProblemLabel;

// A search field for the filter language (docs/reference/languages.md): offers names, operators and values as one
// types. A click on the empty field, or Alt+Down, offers the latest filters of its kind of list. GUI thread.
class FilterField : public SearchField {
    Q_OBJECT

public:
    FilterField(const QString& placeholder, FilterVocabulary vocabulary, QWidget* parent = nullptr);

    void setVocabulary(FilterVocabulary vocabulary) { m_vocabulary = std::move(vocabulary); }
    // What the list offers now, best first.
    QStringList offers() const;
    // What is wrong with the text, which marks the field and is shown below it with its column; null: nothing.
    void setProblem(const Error* error);
    QString problem() const { return m_outline->hasProblem() ? toolTip() : QString(); }

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;

private:
    void offer();
    void offerRecent();
    void addToRecent();
    QString recentKey() const;
    QStringList recent() const;
    void insert(const QString& text);

    FilterVocabulary m_vocabulary;
    QCompleter* m_completer = nullptr;
    QStandardItemModel* m_items = nullptr;
    int m_begin = 0;  // of what an offer replaces
    bool m_offersRecent = false;
    ProblemOutline* m_outline = nullptr;
    ProblemLabel* m_problem = nullptr;
};

// A text as a filter has it, whatever is in it.
QString quotedForFilter(const QString& text);
// A filter that matches what both `filter` and `test` match.
QString narrowedBy(const QString& filter, const QString& test);

}  // namespace brokerscope
