#pragma once

// First: moc cannot read <compare> where nothing of the standard library came before it.
#include <QWidget>

#include "core/storage/history/topic_answers.h"

class QTableView;

namespace brokerscope {

class TitleBar;
class TopicAnswerModel;
class TopicQuestionModel;

// The checks of an internal topic, and the rows of the selected one, each of which leads to its records. It only shows
// what it is given. GUI thread.
class TopicAnswersPanel : public QWidget {
    Q_OBJECT

public:
    explicit TopicAnswersPanel(QWidget* parent = nullptr);

    void setAnswers(const TopicAnswers& answers);  // the selected check stays selected
    // Why hanging transactions are not known; empty: the records are not from a cluster.
    void setHangingStatus(const QString& status);
    TitleBar& titleBar() const { return *m_bar; }
    TopicQuestionModel& questions() const { return *m_questions; }
    TopicAnswerModel& answers() const { return *m_answers; }
    QTableView& questionTable() const { return *m_questionTable; }
    QTableView& answerTable() const { return *m_answerTable; }

Q_SIGNALS:
    // Either the group may be empty, or the partition and offset -1.
    void recordWanted(const QString& group, int partition, qint64 offset);
    void filterWanted(const QString& filter);

private:
    void setUpTables();
    void showAnswer();
    void showFacts();
    void goTo(const QModelIndex& index);
    QString unknownText(const TopicAnswer& answer) const;

    QString m_hangingStatus;
    TitleBar* m_bar = nullptr;
    TopicQuestionModel* m_questions = nullptr;
    TopicAnswerModel* m_answers = nullptr;
    QTableView* m_questionTable = nullptr;
    QTableView* m_answerTable = nullptr;
};

}  // namespace brokerscope
