#include "ui/pages/topics/topics_controller.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/summary/experiment.h"
#include "core/exchange/summary/message_entities.h"
#include "core/exchange/topic_names.h"
#include "core/schema/definitions/api_keys.h"
#include "ui/inspector/inspector.h"
#include "ui/pages/topics/decode_as_dialog.h"
#include "ui/pages/topics/topic_picker.h"
#include "ui/pages/topics/topic_record_panel.h"
#include "ui/pages/topics/topic_rows_view.h"
#include "ui/pages/topics/topic_tabs.h"
#include "ui/parts/filter_field.h"
#include "ui/widgets/message_bar.h"
#include "ui/workspace/object_menu.h"
#include "ui/workspace/payload_setup.h"

#include "ui/pages/topics/key_placement_label.h"
#include <QEvent>
#include <QMenu>
#include <QTableView>

namespace brokerscope {
namespace {

bool isGrowingCapture(const Source& source) {
    return source.files.mayGrow && source.files.mayGrow();
}

}  // namespace

TopicsController::TopicsController(PageContext& context)
    : PageController(Page::Topics, ActionId::ShowTopics, context)
    , m_page(new TopicsPage(context.workbench, context.reading, &context.window)) {
    on(ActionId::ReadTopic, [this] { m_page->loader().read(); });
    on(ActionId::PauseReading, [this] { m_page->togglePause(); });
    on(ActionId::CancelReading, [this] { m_page->cancel(); });
    on(ActionId::FilterRecords, [this] { m_page->focusFilter(); });
    on(ActionId::CompareWithBrokers, [this] { m_page->compareWithBrokers(); });
    on(ActionId::DecodeAs, [this] { askForFormats(); });
    connect(&m_page->tabs(), &TopicTabs::formatsRequested, this, &TopicsController::askForFormats);
    connect(m_page, &TopicsPage::schemaReloadRequested, context.payloads.get(), &PayloadSetup::reload);
    whenShown(ActionId::Refresh, [this] { m_page->reload(); });
    whenShown(ActionId::GroupOfRecord, [this] { m_page->wantGroup(); });
    connect(&context.session, &ClusterSession::clusterChanged, m_page, &TopicsPage::setCluster);
    connect(m_page, &TopicsPage::connectWanted, this, &TopicsController::requestConnect);
    connect(&m_page->detail().inspector(), &Inspector::pathHovered, &context.status, &StatusLine::setPath);
    connect(m_page, &TopicsPage::boundsChanged, &context.status, &StatusLine::setActivity);
    connect(&m_page->detail(), &TopicRecordPanel::committedRecordRequested, this,
            [this](const CommittedRecord& record) {
                go({Page::Topics, {.topic = record.topic, .partition = record.partition, .offset = record.offset}});
            });
    connect(m_page, &TopicsPage::groupWanted, this, [this](const QString& group) {
        const Location record = selectedRecord();
        go(record.object.group == group ? timelineOf(record) : Location{Page::Groups, {group}});
    });
    connect(&m_page->links(), &TopicLinks::leavingOverview, this, [this] { go(location()); });  // for Back
    setUpProducing();
    const auto selectedTopic = [this] { return Location{.object = {.topic = selectedRecord().object.topic}}; };
    addObjectMenu(m_page->picker().table(), context, selectedTopic, &m_page->picker().menu());
    m_page->installEventFilter(this);
}

void TopicsController::setUpProducing() {
    on(ActionId::ProduceRecord, [this] { produce(); });
    on(ActionId::ResendRecord, [this] { resend(); });
    connect(&m_page->tabs(), &TopicTabs::produceRequested, this, &TopicsController::produce);
    auto* menu = new QMenu(m_page);
    QAction* action = menu->addAction(tr("Edit and resend…"), this, &TopicsController::resend);
    const auto selected = [this, action] {
        action->setVisible(canResend());
        return selectedRecord();
    };
    addObjectMenu(m_page->rows().table(), context(), selected, menu);
}

bool TopicsController::canProduce() const {
    return m_page->picker().chosen() != nullptr && m_page->picker().chosen()->acceptsRecords();
}

bool TopicsController::canResend() const {
    const TopicRowsModel::Place& place = m_page->rows().selected();
    return canProduce() && place.isValid() && !place.batch().isControl;
}

void TopicsController::produce() {
    if (canProduce()) {
        context().produce(m_page->picker().chosen()->name, -1, nullptr, partitionerOfKeys());
    } else {
        context().status.setActivity(tr("Select a topic of a connected cluster that is not internal."));
    }
}

void TopicsController::resend() {
    if (!canResend()) {
        context().status.setActivity(tr("Select a data record in a connected cluster's topic that is not internal."));
        return;
    }
    const TopicRowsModel::Place place = m_page->rows().selected();
    const TransactionState state = m_page->rows().model().transactions().of(place.batch().transaction);
    if (state == TransactionState::Aborted || state == TransactionState::Pending) {
        m_page->messages().showMessage(StatusKind::Warning,
                                       state == TransactionState::Aborted
                                           ? tr("This record's transaction was aborted, so it cannot be resent.")
                                           : tr("This record's transaction is pending, so it cannot be resent."),
                                       tr("To write it as a new record, copy its key and value into Produce."));
        return;
    }
    TopicRecordCursor cursor(context().reading.limits());
    if (const RecordView* record = cursor.record(*place.piece, *place.row)) {
        context().produce(m_page->picker().chosen()->name, place.batch().partition, record, partitionerOfKeys());
    } else {
        m_page->messages().showMessage(StatusKind::Warning, tr("The record is no longer readable."));
    }
}

void TopicsController::reloadIfProduced() {
    const auto exchanges = context().workbench.exchanges()->since(m_lastChecked);
    if (exchanges.empty()) {
        return;
    }
    m_lastChecked = exchanges.back()->id;
    const auto writesSelectedTopic = [this](const std::shared_ptr<const Exchange>& exchange) {
        if (exchange->apiKey != api_key::kProduce || !isExperiment(*exchange)) {
            return false;
        }
        const auto nameOf = [&names = exchange->topicNames](const Uuid& id) {
            return names != nullptr ? names->name(id).value_or("") : "";
        };
        const auto request = requestTree(context().reading.registry(), *exchange, {}, context().reading.limits());
        const auto topics = messageEntities(bodyOf(request), nameOf).topics;
        return std::ranges::count(topics, m_page->picker().chosen()->name.toStdString()) > 0;
    };
    if (canProduce() && std::ranges::any_of(exchanges, writesSelectedTopic)) {
        m_page->reload();
    }
}

void TopicsController::askForFormats() {
    const QString topic = selectedRecord().object.topic;
    if (topic.isEmpty()) {
        return;
    }
    auto* dialog = new DecodeAsDialog(topic, context().reading.payloads()->choices(topic.toStdString()),
                                      context().payloads->schemaLocation(), m_page);
    connect(dialog, &QDialog::accepted, this, [this, dialog, topic] {
        const auto stored = context().payloads->choose(topic, dialog->choices(), dialog->location());
        m_page->loader().read();
        if (!stored) {
            m_page->messages().showMessage(StatusKind::Warning, QString::fromStdString(stored.error().text()),
                                           tr("The choice holds until the window is closed."));
        }
    });
    dialog->open();
}

void TopicsController::setSource(const Source& source) {
    QStringList paths;
    std::ranges::transform(source.files.segments, std::back_inserter(paths), &QString::fromStdString);
    std::ranges::transform(source.files.exchangeFiles(), std::back_inserter(paths), &QString::fromStdString);
    m_wasGrowing = isGrowingCapture(source);
    m_wasLeft = false;
    QString note;
    if (source.files.saved && !source.files.saved->hasRecordContents) {
        note = tr("This file was saved without the contents of records.");
    } else if (m_wasGrowing) {
        note = tr("This capture is live. Its newer records are read when you return to this page.");
    }
    source.isLive() ? m_page->showCluster() : m_page->showFiles(source.fileNames(), paths, note);
}

bool TopicsController::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::HideToParent) {
        m_wasLeft = true;
    }
    return PageController::eventFilter(watched, event);
}

Location TopicsController::selectedRecord() const {
    const auto place = m_page->rows().model().place(m_page->rows().table().currentIndex());
    Location here{id(), {.topic = m_page->picker().chosen() != nullptr ? m_page->picker().chosen()->name : QString()}};
    if (place.isValid()) {
        here.object.group = QString::fromUtf8(place.piece->text(place.row->group));
        here.object.member = QString::fromUtf8(place.piece->text(place.row->member));
        here.object.partition = place.batch().partition;
        here.object.offset = place.row->offset;
        here.timeMs = place.row->timestamp;
    }
    return here;
}

Location TopicsController::location() const {
    Location here = selectedRecord();
    if (m_page->tabs().current() == TopicTabs::Tab::Overview) {
        return {id(), {.topic = here.object.topic}, -1, {{QStringLiteral("overview"), true}}};
    }
    if (!here.isPageOnly()) {
        here.view[u"filter"] = m_page->rows().filterBar().query();
    }
    return here;
}

QString TopicsController::manual() const {
    const ListedTopic* topic = m_page->picker().chosen();
    if (topic != nullptr && topic->isInternal) {
        return QStringLiteral("guide/offsets.md");
    }
    return PageController::manual();
}

void TopicsController::show(const Location& location) {
    reloadIfProduced();
    Location target = location;
    // Actions on the page come here too, and must not replace the records that they act on.
    const Source& source = context().workspace.source();
    if (std::exchange(m_wasLeft, false) && (m_wasGrowing || isGrowingCapture(source))) {
        target = location.isPageOnly() ? this->location() : location;
        setSource(source);
    }
    showObject(target);
}

void TopicsController::showObject(const Location& location) {
    const KafkaObject& object = location.object;
    if (location.view.contains(u"overview")) {
        m_page->links().showOverview(object.topic);
    } else if (!object.topic.isEmpty()) {
        m_page->links().showRecord(object.topic, object.partition, object.offset, location.view[u"filter"].toString(),
                                   location.view.contains(u"read"));
    } else if (!object.group.isEmpty()) {
        m_page->links().showRecordsOf(object.group, location.view[u"filter"].toString());
    }
}

Inspector* TopicsController::inspector() const {
    return &m_page->detail().inspector();
}

void TopicsController::beforeFind() {
    m_page->tabs().setCurrent(TopicTabs::Tab::Records);
    if (m_page->detail().view() != TopicRecordPanel::View::Batch) {
        m_page->detail().setView(TopicRecordPanel::View::Fields);
    }
}

std::optional<Partitioner> TopicsController::partitionerOfKeys() const {
    const PartitionerChoice configured = context().workbench.settings().partitioner;
    return m_page->rows().keys().partitioner(configured.known.value_or(Partitioner::Java));
}

}  // namespace brokerscope
