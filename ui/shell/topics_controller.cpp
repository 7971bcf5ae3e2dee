#include "ui/shell/topics_controller.h"

#include "ui/inspector/inspector.h"
#include "ui/pages/parts/filter_field.h"
#include "ui/pages/topics/topic_picker.h"
#include "ui/pages/topics/topic_record_panel.h"
#include "ui/pages/topics/topic_rows_view.h"
#include "ui/shell/decode_as_dialog.h"
#include "ui/shell/object_menu.h"
#include "ui/shell/payload_setup.h"
#include "ui/widgets/message_bar.h"

#include <QTableView>

namespace brokerscope {

TopicsController::TopicsController(PageContext& context)
    : PageController(Page::Topics, ActionId::ShowTopics, context)
    , m_page(new TopicsPage(context.workbench, context.reading, &context.window)) {
    on(ActionId::ReadTopic, [this] { m_page->read(); });
    on(ActionId::PauseReading, [this] { m_page->togglePause(); });
    on(ActionId::CancelReading, [this] { m_page->cancel(); });
    on(ActionId::FilterRecords, [this] { m_page->focusFilter(); });
    on(ActionId::CompareWithBrokers, [this] { m_page->compareWithBrokers(); });
    on(ActionId::DecodeAs, [this] { askForFormats(); });
    connect(m_page, &TopicsPage::formatsRequested, this, &TopicsController::askForFormats);
    connect(m_page, &TopicsPage::schemaReloadRequested, context.payloads.get(), &PayloadSetup::reload);
    whenShown(ActionId::GroupOfRecord, [this] { m_page->wantGroup(); });
    connect(&context.session, &ClusterSession::clusterChanged, m_page, &TopicsPage::setCluster);
    connect(m_page, &TopicsPage::connectWanted, this, &TopicsController::requestConnect);
    connect(m_page, &TopicsPage::pathHovered, &context.status, &StatusLine::setPath);
    connect(m_page, &TopicsPage::groupWanted, this, [this](const QString& group) {
        const Location record = selectedRecord();
        go(record.object.group == group ? timelineOf(record) : Location{Page::Groups, {group}});
    });
    addObjectMenu(m_page->rows().table(), context, [this] { return selectedRecord(); });
    addObjectMenu(m_page->picker().table(), context, [this] {
        return Location{
            .object = {.topic = m_page->picker().chosen() != nullptr ? m_page->picker().chosen()->name : QString()}};
    });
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
        m_page->read();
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
    const bool isMasked = source.files.saved && !source.files.saved->hasRecordContents;
    source.isLive()
        ? m_page->showCluster()
        : m_page->showFiles(source.fileNames(), paths,
                            isMasked ? tr("This file was saved without the contents of records.") : QString());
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
    if (!here.isPageOnly()) {
        here.view[u"filter"] = m_page->rows().filter().text();
    }
    return here;
}

void TopicsController::show(const Location& location) {
    const KafkaObject& object = location.object;
    if (!object.topic.isEmpty()) {
        m_page->showRecord(object.topic, object.partition, object.offset, location.view[u"filter"].toString(),
                           location.view.contains(u"read"));
    } else if (!object.group.isEmpty()) {
        m_page->showRecordsOf(object.group, location.view[u"filter"].toString());
    }
}

Inspector* TopicsController::inspector() const {
    return &m_page->detail().inspector();
}

void TopicsController::beforeFind() {
    m_page->detail().setView(TopicRecordPanel::View::Bytes);
}

}  // namespace brokerscope
