#include "ui/forms/draft_form.h"

#include "ui/forms/draft_tree.h"
#include "ui/forms/severity_kind.h"
#include "ui/models/base/roles.h"
#include "ui/models/base/value_format.h"
#include "ui/style/metrics.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/problem_list.h"
#include "ui/widgets/status_kind.h"

#include <QEvent>
#include <QSplitter>
#include <QTimer>
#include <QVBoxLayout>

namespace brokerscope {
namespace {

constexpr int kProblemsShown = 4;  // the rest is scrolled to
constexpr int kMostProblems = 500;

}  // namespace

DraftForm::DraftForm(DraftModel& model, QWidget* parent)
    : QWidget(parent)
    , m_model(model)
    , m_tree(new DraftTree(model))
    , m_problems(new ProblemList)
    , m_refusal(new ElidedLabel) {
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_tree, 1);
    layout->addWidget(m_refusal);
    layout->addWidget(m_problems);
    m_refusal->setContentsMargins(Metrics::Margin, 2, Metrics::Margin, 2);
    m_refusal->hide();
    setFocusProxy(m_tree);
    setUpProblems();
    connect(m_tree, &DraftTree::rowSelected, this, &DraftForm::rowSelected);
    connect(m_tree, &DraftTree::rowHovered, this, &DraftForm::rowHovered);
    connect(m_tree, &DraftTree::blobEditorRequested, this, &DraftForm::blobEditorRequested);
    connect(&model, &DraftModel::editRefused, this, [this](const QModelIndex& /*index*/, const QString& reason) {
        m_refusal->setText(reason);
        m_refusal->show();
    });
    connect(&model, &DraftModel::draftChanged, this, &DraftForm::updateProblems);
    updateProblems();
}

void DraftForm::setUpProblems() {
    m_problems->setAccessibleName(tr("Problems"));
    m_tree->viewport()->installEventFilter(this);
    connect(m_problems, &ProblemList::placeWanted, this, [this](const QVariant& path) {
        goTo(path.toString());
        m_tree->setFocus();
    });
    connect(m_problems, &ProblemList::heightsChanged, this,
            [this] { m_problems->setFixedHeight(m_problems->heightFor(kProblemsShown)); });
}

// The list of problems grows at the cost of the form, but not of the field that is being typed.
bool DraftForm::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize && m_tree->isEditing()) {
        QTimer::singleShot(0, m_tree, [this] { m_tree->scrollTo(m_tree->currentIndex()); });
    }
    return QWidget::eventFilter(watched, event);
}

// The path of a field of a record would fill a line.
QString DraftForm::placeOfPath(const QString& path) const {
    const QModelIndex row = m_model.indexOfPath(path);
    const bool isEmbedded = row.isValid() && (m_model.rowOf(row)->embedding != nullptr ||
                                              isBatch(*m_model.rowOf(row)) || m_model.holdsRecords(row));
    return isEmbedded ? row.data().toString() : path;
}

void DraftForm::updateProblems() {
    m_refusal->hide();
    QList<ProblemList::Problem> shown;
    for (const InvalidField& field : m_model.invalidFields()) {
        shown.append({StatusKind::Error, tr("%1: %2").arg(placeOfPath(field.path), field.input.reason), field.path});
    }
    const auto& problems = m_model.problems();
    for (const Diagnostic& problem : problems) {
        if (problem.id == MessageId::FieldDropped) {
            continue;  // its row says so
        }
        if (shown.size() >= kMostProblems) {
            const auto rest = static_cast<std::int64_t>(problems.size()) - kMostProblems;
            shown.append({StatusKind::Info, tr("%1 more problems").arg(grouped(rest)), {}});
            break;
        }
        const QString path = QString::fromStdString(problem.path);
        QString sentence = QString::fromStdString(problem.text());
        if (problem.id == MessageId::TopicIdUnknown) {
            // Unlike bscope, the window does not send the zero id in its place.
            sentence = tr("No ID is known for topic %1, and this version needs one.")
                           .arg(shownText(QString::fromStdString(problem.arguments.front())));
        }
        shown.append({kindOf(problem.severity),
                      path.isEmpty() || sentence.startsWith(path) ? sentence
                                                                  : placeOfPath(path) + QStringLiteral(": ") + sentence,
                      path});
    }
    m_problems->setProblems(shown);
    m_problems->setVisible(!shown.isEmpty());
}

QTreeView* DraftForm::view() const {
    return m_tree;
}

void DraftForm::scrollToLastOf(const QStringList& paths) {
    const auto top = [this](const QString& path) { return m_tree->visualRect(m_model.indexOfPath(path)).top(); };
    // Once the bars that come with them have taken their room.
    QTimer::singleShot(0, this, [this, paths, top] {
        if (!paths.isEmpty()) {
            m_tree->scrollTo(m_model.indexOfPath(std::ranges::max(paths, {}, top)));
        }
    });
}

void DraftForm::goTo(const QString& path) {
    m_tree->goTo(m_model.indexOfPath(path));
}

void DraftForm::goTo(const NodeRef& previewNode) {
    m_tree->goTo(m_model.indexOf(previewNode));
}

}  // namespace brokerscope
