#include "ui/pages/compose/response/assertion_list.h"

#include "core/exchange/brokers/node_values.h"
#include "core/requests/assertions/asserted_records.h"
#include "core/value/overlay_values.h"
#include "core/workbench/collections/chain_answer.h"
#include "ui/inspector/element_table_pane.h"
#include "ui/inspector/field_delegate.h"
#include "ui/inspector/field_tree.h"
#include "ui/inspector/inspector.h"
#include "ui/models/base/value_format.h"
#include "ui/models/message/open_document.h"
#include "ui/pages/compose/collections/collection_model.h"
#include "ui/pages/compose/response/answer_views.h"
#include "ui/pages/compose/response/response_panel.h"

#include <QContextMenuEvent>
#include <QInputDialog>
#include <QMenu>

namespace brokerscope {
namespace {

constexpr int kShownAssertions = 4;  // the rest is scrolled to

QString markText(const ConditionResult& result) {
    if (result.ok) {
        return AssertionList::tr("✓ expected");
    }
    QString expected = shownText(QString::fromStdString(result.condition().substr(result.path.size() + 1)));
    if (result.op == "==") {
        expected = expected.section(u' ', 1);
    }
    return AssertionList::tr("✗ expected %1").arg(expected);
}

QString runSummary(const TabResponse& response) {
    const QString outcome = outcomeName(response.verdict.value_or(RequestVerdict()).outcome);
    return response.cluster.name.isEmpty() ? AssertionList::tr("Run: %1").arg(outcome)
                                           : AssertionList::tr("Run on %1: %2").arg(response.cluster.name, outcome);
}

}  // namespace

AssertionList::AssertionList(CurrentTab& current, ResponsePanel& panel, std::function<VariableScope()> variables)
    : ProblemList(&panel.inspector())
    , m_current(current)
    , m_panel(panel)
    , m_response(panel.inspector())
    , m_variables(std::move(variables)) {
    setAccessibleName(tr("Assertions"));
    m_response.addBelowTitle(this);
    hide();
    connect(this, &ProblemList::heightsChanged, this, [this] { setFixedHeight(heightFor(kShownAssertions)); });
    connect(this, &ProblemList::placeWanted, this, [this](const QVariant& position) {
        if (const std::vector<NodeRef>& fields = m_checked.at(position.toUInt()).fields; !fields.empty()) {
            m_response.goToPath(QString::fromStdString(fields.front().path()));
        }
    });
    connect(&panel.views().table(), &ElementTablePane::menuOpening, this, &AssertionList::addFieldActions);
    connect(&m_response.fieldTree(), &FieldTree::menuOpening, this, &AssertionList::addFieldActions);
}

std::vector<AssertionList::Checked> AssertionList::check(const std::vector<std::string>& assertions,
                                                         const TabResponse* response) const {
    const ReadingContext& context = m_current.context();
    const VariableScope variables = assertions.empty() ? VariableScope() : m_variables();
    AnsweredRequest messages;
    if (response != nullptr && !assertions.empty()) {
        messages = chainAnswer(response->result, context.registry()).messages;
    }
    std::vector<Checked> all;
    for (const std::string& text : assertions) {
        Checked& checked = all.emplace_back(Checked{visibleText(QString::fromStdString(text)), {}});
        if (response == nullptr) {
            continue;
        }
        const int apiKey = response->result.exchange->apiKey.value_or(-1);
        auto expectation = parseAssertion(text, apiKey, variables, context.registry());
        if (expectation && expectation->isAboutRecords() && !messages.records.isValid() &&
            messages.response.isValid()) {
            const auto records = assertedRecords(messages.response, context.limits());
            messages.records = records.value_or(NodeRef());
            expectation = records ? expectation : std::unexpected(records.error());
        }
        if (expectation) {
            checked.result = expectation->check(messages, context.registry());
        } else {
            checked.error = visibleText(QString::fromStdString(expectation.error().text()));
        }
    }
    return all;
}

void AssertionList::refresh(bool isNew) {
    const TabResponse* response = m_current->response();
    const std::vector<std::string>& assertions = m_current->link->assertions;
    m_checked.clear();
    // A run knows the variables that it had.
    if (response != nullptr && response->verdict) {
        for (const ConditionResult& result : response->verdict->expectations) {
            m_checked.push_back({visibleText(QString::fromStdString(result.condition())), result});
        }
    } else {
        m_checked = check(assertions, response);
    }
    m_areEditable = m_current->link->file && response != nullptr && response->verdict
                        ? m_current->link->file->assertions() == assertions && m_checked.size() == assertions.size()
                        : m_checked.size() == assertions.size();
    for (Checked& checked : m_checked) {
        if (checked.result && response->result.response != nullptr) {
            checked.fields = fieldsOfResult(*checked.result, bodyOf(response->result.response));
        }
    }
    const QList<Problem> shown = rows(response);
    setProblems(shown);
    setVisible(!shown.isEmpty());
    markFields();
    m_panel.showFailedAssertions(static_cast<std::size_t>(std::ranges::count_if(
        m_checked, [](const Checked& checked) { return checked.result && !checked.result->ok; })));
    const auto failed = std::ranges::find_if(
        m_checked, [](const Checked& checked) { return !checked.fields.empty() && !checked.result->ok; });
    const bool showsMarks =
        m_response.view() == Inspector::View::TreeAndHex || m_response.view() == m_panel.views().tableView();
    if (isNew && failed != m_checked.end() && showsMarks) {
        m_response.goToPath(QString::fromStdString(failed->fields.front().path()));
    }
}

// An assertion that is met needs no row if the tree marks it.
QList<ProblemList::Problem> AssertionList::rows(const TabResponse* response) const {
    QList<Problem> problems;
    QList<Problem> others;
    std::size_t met = 0;
    for (std::size_t i = 0; i < m_checked.size(); ++i) {
        const auto& [text, result, error, fields] = m_checked[i];
        const QVariant position(static_cast<uint>(i));
        met += result && result->ok ? 1 : 0;
        if (!error.isEmpty()) {
            problems.append({StatusKind::Warning, tr("Not checked: %1: %2").arg(text, error), position});
        } else if (!result) {
            others.append({StatusKind::Info, tr("Expects %1").arg(text), position});
        } else if (!result->ok && fields.empty()) {
            problems.append({StatusKind::Error,
                             text + QStringLiteral(": ") + visibleText(QString::fromStdString(result->sentence)),
                             position});
        } else if (!result->ok) {
            const QString name = QString::fromStdString(fields.front().name());
            problems.append(
                {StatusKind::Error,
                 tr("%1 is %2, %3")
                     .arg(name, shownText(QString::fromStdString(result->masked)), markText(*result).mid(2)),
                 position});
        } else if (fields.empty()) {
            others.append({StatusKind::Ok, text, position});
        }
    }
    if (response == nullptr) {
        return others;
    }
    QStringList summary;
    bool isGood = met == m_checked.size();
    if (const auto& verdict = response->verdict) {
        isGood = verdict->outcome == RequestVerdict::Outcome::Passed;
        summary.append(runSummary(*response));
        const TabResponse* other = m_current->counterpartOf(*response);
        if (other != nullptr && other->verdict) {
            summary.append(runSummary(*other));
            isGood = isGood && other->verdict->outcome == RequestVerdict::Outcome::Passed;
        }
        for (const std::string& problem : verdict->problems) {
            problems.append({StatusKind::Error, visibleText(QString::fromStdString(problem)), {}});
        }
        for (const FileRemark& remark : verdict->remarks) {
            others.append(
                {remark.isError() ? StatusKind::Error : StatusKind::Info, QString::fromStdString(remark.line()), {}});
        }
    }
    if (!m_checked.empty()) {
        summary.append(tr("%1 of %2 met").arg(met).arg(countText(m_checked.size(), tr("assertion"), tr("assertions"))));
    }
    if (!summary.isEmpty()) {
        problems.prepend({isGood ? StatusKind::Ok : StatusKind::Error, summary.join(QStringLiteral(" · ")), {}});
    }
    return problems + others;
}

void AssertionList::markFields() {
    FieldDelegate::Marks marks;
    for (const Checked& checked : m_checked) {
        for (const NodeRef& field : checked.fields) {
            const QString path = QString::fromStdString(field.path());
            if (!marks.contains(path) || !checked.result->ok) {
                marks.insert(path, {markText(*checked.result), checked.result->ok});
            }
        }
    }
    QHash<QString, bool> cells;
    for (auto mark = marks.cbegin(); mark != marks.cend(); ++mark) {
        cells.insert(mark.key(), mark->isGood);
    }
    m_panel.views().table().model().setMarks(std::move(cells));
    m_response.fieldTree().delegate().setMarks(std::move(marks));
    m_response.fieldTree().viewport()->update();
}

void AssertionList::addFieldActions(QMenu& menu, const NodeRef& node) {
    const TabResponse* response = m_current->response();
    if (response == nullptr || !node.isValid()) {
        return;
    }
    const OpenDocument& document = *m_response.document();
    const auto existing = std::ranges::find_if(m_checked, [&](const Checked& checked) {
        return m_areEditable && checked.fields.size() == 1 && checked.fields.front().path() == document.fullPath(node);
    });
    const auto position = static_cast<std::size_t>(existing - m_checked.begin());
    // A secret would be written to the tab's file. What does not hold for this very response is no use either.
    const bool isSecret = brokerscope::isHidden(node) || document.hides(node);
    const std::string assertion = isSecret ? std::string() : assertionOfField(node, m_current.context().registry());
    const auto trial = assertion.empty() ? std::nullopt : check({assertion}, response).front().result;
    const std::vector<std::string>& all = m_current->link->assertions;
    const std::size_t target = existing != m_checked.end() ? position : all.size();
    menu.addAction(tr("Expect this value"), this, [this, target, assertion] { replace(target, assertion); })
        ->setEnabled(trial && trial->ok && std::ranges::count(all, assertion) == 0);
    if (existing != m_checked.end()) {
        addEditActions(menu, position);
    }
    menu.addSeparator();
}

void AssertionList::addEditActions(QMenu& menu, std::size_t position) {
    const QString text = QString::fromStdString(m_current->link->assertions[position]);
    menu.addAction(tr("Edit assertion…"), this, [this, position, text] { askToEdit(position, text); });
    menu.addAction(tr("Remove assertion"), this, [this, position] { replace(position, {}); });
}

void AssertionList::contextMenuEvent(QContextMenuEvent* event) {
    QMenu menu(this);
    if (const QVariant position = placeOf(currentIndex()); position.isValid() && m_areEditable) {
        addEditActions(menu, position.toUInt());
    }
    menu.addAction(tr("Add assertion…"), this, [this] { askToEdit(m_current->link->assertions.size(), {}); });
    menu.exec(event->globalPos());
}

void AssertionList::askToEdit(std::size_t position, const QString& text, const QString& error) {
    constexpr int kDialogWidth = 640;
    auto* dialog = new QInputDialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Assertion"));
    dialog->setLabelText(
        error.isEmpty() ? tr("Operators: == != < <= > >= ~ in exists absent count. Example: latency < 50ms") : error);
    dialog->setTextValue(text);
    dialog->resize(kDialogWidth, dialog->sizeHint().height());
    connect(
        dialog, &QInputDialog::textValueSelected, this, [this, position, tab = m_current.tab()](const QString& typed) {
            const std::string assertion = typed.trimmed().toStdString();
            const auto parsed = parseAssertion(assertion, tab->apiKey, m_variables(), m_current.context().registry());
            if (!parsed && !assertion.empty() && !typed.contains(u"{{")) {
                askToEdit(position, typed, visibleText(QString::fromStdString(parsed.error().text())));
            } else if (tab == m_current.tab()) {
                replace(position, assertion);
            }
        });
    dialog->open();
}

void AssertionList::replace(std::size_t position, const std::string& assertion) {
    std::vector<std::string>& all = m_current->link->assertions;
    all.resize(std::max(all.size(), position + 1));
    all[position] = assertion;
    std::erase(all, std::string());
    for (TabResponse& response : m_current->responses) {
        response.verdict.reset();
    }
    refresh();
    Q_EMIT edited();
}

}  // namespace brokerscope
