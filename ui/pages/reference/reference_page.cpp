#include "ui/pages/reference/reference_page.h"

#include "core/schema/overlays.h"
#include "core/text/reference/lesson.h"
#include "ui/pages/reference/fact_table_view.h"
#include "ui/pages/reference/lesson_view.h"
#include "ui/pages/reference/reference_definition.h"
#include "ui/pages/reference/reference_header.h"
#include "ui/pages/reference/reference_key_partition.h"
#include "ui/pages/reference/reference_list.h"
#include "ui/pages/reference/reference_partition.h"
#include "ui/pages/reference/reference_primitives.h"
#include "ui/pages/reference/reference_tables.h"
#include "ui/widgets/behaviour/kept_sizes.h"

#include <QDataStream>
#include <QIODevice>
#include <QSplitter>
#include <QStackedWidget>
#include <QTreeView>
#include <QVBoxLayout>

#include <algorithm>

namespace brokerscope {

namespace {

using PageKind = ReferenceTarget::Kind;

constexpr int kWorkShare = 1000;
const QString kFirstShown = QStringLiteral("ApiVersions");
// The number rises when a table gets other columns: widths that were kept do not fit those.
const QString kLayoutColumns = QStringLiteral("layout/2");

}  // namespace

ReferencePage::ReferencePage(const SchemaRegistry& registry, QWidget* parent)
    : QWidget(parent)
    , m_registry(registry)
    , m_target{PageKind::Api, kFirstShown, -1}
    , m_list(new ReferenceList(registry, this))
    , m_columns(new QSplitter(Qt::Horizontal, this))
    , m_stack(new QStackedWidget(this)) {
    m_columns->addWidget(m_list);
    m_columns->addWidget(m_stack);
    m_columns->setStretchFactor(1, 1);
    m_columns->setChildrenCollapsible(false);
    m_columns->setHandleWidth(1);
    keepSizes(*m_columns, "reference/columns");
    m_columns->setSizes({m_list->sizeHint().width(), kWorkShare});
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_columns);
    connect(m_list, &ReferenceList::chosen, this, &ReferencePage::showTarget);
}

ReferenceDefinition& ReferencePage::definition() {
    if (m_definition == nullptr) {
        m_definition = new ReferenceDefinition(m_registry, this);
        m_definition->restoreColumnState(m_columnStates.value(kLayoutColumns));
        addPart(*m_definition);
        connect(m_definition, &ReferenceDefinition::composeWanted, this, &ReferencePage::composeWanted);
        connect(&m_definition->header(), &ReferenceHeader::responseWanted, this, &ReferencePage::responseWanted);
        connect(m_definition, &ReferenceDefinition::versionShown, this, [this](int version) {
            if (m_target.kind == PageKind::Api || m_target.kind == PageKind::Definition) {
                m_target.number = version;
            }
        });
    }
    return *m_definition;
}

FactTableView& ReferencePage::errorCodes() {
    if (m_errorCodes == nullptr) {
        m_errorCodes = new FactTableView("error-codes", tr("Error codes"), FactTableView::Parts::TableAndDetail, this);
        m_errorCodes->setTable(errorCodeTable(m_registry));
        m_errorCodes->setHeading(tr("Error codes"));
        addPart(*m_errorCodes);
    }
    return *m_errorCodes;
}

FactTableView& ReferencePage::recordTypes() {
    if (m_recordTypes == nullptr) {
        m_recordTypes =
            new FactTableView("record-types", tr("Record types"), FactTableView::Parts::TableAndDetail, this);
        addPart(*m_recordTypes);
        connect(m_recordTypes, &FactTableView::targetWanted, this, &ReferencePage::followText);
    }
    return *m_recordTypes;
}

ReferencePrimitives& ReferencePage::primitives() {
    if (m_primitives == nullptr) {
        m_primitives = new ReferencePrimitives(this);
        addPart(*m_primitives);
    }
    return *m_primitives;
}

ReferencePartition& ReferencePage::partition() {
    if (m_partition == nullptr) {
        m_partition = new ReferencePartition(m_registry, this);
        addPart(*m_partition);
    }
    return *m_partition;
}

LessonView& ReferencePage::lesson() {
    if (m_lesson == nullptr) {
        m_lesson = new LessonView(this);
        addPart(*m_lesson);
        connect(m_lesson, &LessonView::targetWanted, this, &ReferencePage::followText);
    }
    return *m_lesson;
}

void ReferencePage::showTarget(const ReferenceTarget& target) {
    m_hasShown = true;
    m_target = target;
    switch (target.kind) {
        case PageKind::Api:
        case PageKind::Definition:
            definition().showTarget(target);
            m_stack->setCurrentWidget(m_definition);
            break;
        case PageKind::ErrorCodes:
            m_stack->setCurrentWidget(&errorCodes());
            if (target.number >= 0) {
                m_errorCodes->chooseNumber(target.number);
            }
            break;
        case PageKind::RecordTypes:
            showRecordTypes(target);
            break;
        case PageKind::Primitives:
            m_stack->setCurrentWidget(&primitives());
            m_primitives->chooseType(target.name);
            break;
        case PageKind::Partition:
            m_stack->setCurrentWidget(&partition());
            break;
        case PageKind::KeyPartition:
            if (m_keyPartition == nullptr) {
                m_keyPartition = new ReferenceKeyPartition(this);
                addPart(*m_keyPartition);
            }
            m_stack->setCurrentWidget(m_keyPartition);
            break;
        case PageKind::Lesson:
            m_stack->setCurrentWidget(&lesson());
            m_lesson->setLesson(lessonByName(target.name.toStdString()));
            break;
    }
    m_list->choose(target.kind == PageKind::Primitives ? ReferenceTarget{target.kind, {}, -1} : target);
}

void ReferencePage::showRecordTypes(const ReferenceTarget& target) {
    const auto& topics = m_registry.overlays().internalTopics();
    const auto topic = std::ranges::find(topics, target.name.toStdString(), &InternalTopicFacts::topic);
    if (topic == topics.end()) {
        return;
    }
    recordTypes().setTable(recordTypeFacts(m_registry, *topic));
    m_recordTypes->setHeading(tr("Records of %1").arg(target.name));
    m_stack->setCurrentWidget(m_recordTypes);
    if (target.number >= 0) {
        m_recordTypes->chooseNumber(target.number);
    }
}

void ReferencePage::showDefinition(const QString& name, int version) {
    const auto spec = m_registry.spec(name.toStdString(), {{}, true});
    if (!spec) {
        return;
    }
    const MessageType type = (*spec)->type;
    const bool isOfApi = type == MessageType::Request || type == MessageType::Response;
    const ApiInfo* api = isOfApi && (*spec)->apiKey ? m_registry.api(*(*spec)->apiKey) : nullptr;
    showTarget(api != nullptr ? ReferenceTarget{PageKind::Api, QString::fromStdString(api->name), version}
                              : ReferenceTarget{PageKind::Definition, name, version});
}

void ReferencePage::showErrorCode(int code) {
    showTarget({PageKind::ErrorCodes, {}, -1});
    errorCodes().chooseNumber(code);
}

void ReferencePage::followText(const QString& text) {
    const auto target = ReferenceTarget::fromText(text);
    if (!target) {
        return;
    }
    if (target->kind == PageKind::Definition) {
        showDefinition(target->name, target->number);
    } else {
        showTarget(*target);
    }
}

void ReferencePage::focusFilter() {
    m_list->focusFilter();
}

void ReferencePage::stepVersion(int by) {
    if (m_stack->currentWidget() == m_definition && m_definition != nullptr) {
        m_definition->stepVersion(by);
    }
}

void ReferencePage::showNewestVersion() {
    if (m_stack->currentWidget() == m_definition && m_definition != nullptr) {
        m_definition->showNewestVersion();
    }
}

QByteArray ReferencePage::state() const {
    QHash<QString, QByteArray> columns = m_columnStates;
    if (m_definition != nullptr) {
        columns.insert(kLayoutColumns, m_definition->columnState());
    }
    QByteArray state;
    QDataStream stream(&state, QIODevice::WriteOnly);
    stream << m_target.toText() << columns;
    return state;
}

void ReferencePage::restoreState(const QByteArray& state) {
    QDataStream stream(state);
    QString target;
    stream >> target >> m_columnStates;
    if (const auto shown = ReferenceTarget::fromText(target)) {
        m_target = *shown;
    }
}

// The first time it is looked at, what was shown last.
void ReferencePage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    if (!m_hasShown) {
        showTarget(ReferenceTarget(m_target));
    }
}

// What is made late would come last in the window's tab order.
void ReferencePage::addPart(QWidget& part) {
    m_stack->addWidget(&part);
    QWidgetList stops{&m_list->view()};
    for (QWidget* next = nextInFocusChain(); next != this; next = next->nextInFocusChain()) {
        if (part.isAncestorOf(next) && (next->focusPolicy() & Qt::TabFocus) != 0 && next->focusProxy() == nullptr) {
            stops.append(next);
        }
    }
    for (qsizetype i = 1; i < stops.size(); ++i) {
        setTabOrder(stops[i - 1], stops[i]);
    }
}

}  // namespace brokerscope
