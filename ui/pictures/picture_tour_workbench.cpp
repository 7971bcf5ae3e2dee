#include "ui/pages/traffic/traffic_tabs.h"
#include "ui/pictures/picture_tour.h"

#include "core/requests/collections/collection_template.h"
#include "core/schema/definitions/api_keys.h"
#include "ui/forms/draft_json_view.h"
#include "ui/forms/json_editor.h"
#include "ui/pages/compose/all_versions_window.h"
#include "ui/pages/compose/collections/collection_panel.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/history/request_history.h"
#include "ui/pages/compose/repeat_window.h"
#include "ui/pages/compose/request/delivery_bar.h"
#include "ui/pages/compose/request/request_pane.h"
#include "ui/pages/compose/request_tools.h"
#include "ui/pages/compose/response/answer_views.h"
#include "ui/pages/compose/response/response_panel.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/pages/traffic/replay_window.h"
#include "ui/pages/traffic/statistics_panel.h"
#include "ui/pages/traffic/traffic_delegate.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/pages/traffic/traffic_tools.h"
#include "ui/shell/main_window.h"
#include "ui/shell/profiles_dialog.h"
#include "ui/shell/settings_dialog.h"

#include <QTableView>

namespace brokerscope {

void PictureTour::makeToolSteps() {
    ComposePage& page = m_window.compose();
    RequestTools& tools = page.tools();
    addScene(QStringLiteral("compose-json"), [this, &page] {
        m_window.showPage(Page::Compose);
        page.chooseApi(api_key::kMetadata);
        page.request().dropBytes();
        page.request().setShowingJson(true);
        const QString body = QStringLiteral(
            "{\n  \"topics\": [\n    {\"%1\": \"orders\"}\n  ],\n  \"allowAutoTopicCreation\": false\n}");
        page.request().json().editor().setPlainText(body.arg(u"name"));
        page.send();
        page.request().json().editor().setPlainText(body.arg(u"nme"));
    });
    // Before version 4 a topic that is named may be created.
    addStep([&page] {
        page.request().json().editor().setPlainText(QStringLiteral("{\"topics\": null}"));
        page.request().setShowingJson(false);
    });
    makeAnswerSteps();
    addWindowScene(QStringLiteral("compose-versions"), tools.allVersions(), [this, &tools] {
        tools.sendAtAllVersions();
        tools.allVersions().resize(m_size);
    });
    addWindowScene(QStringLiteral("compose-repeat"), tools.repeat(), [&tools] {
        tools.askToRepeat();
        tools.repeat().startOrStop();
    });
    addScene(QStringLiteral("compose-malformed"), [&page, &tools] {
        tools.malform(FrameFault::CutBody);
        tools.delivery().showDelivery({{8, std::chrono::milliseconds(10)}, true});
        page.sendNow(true);
    });
}

void PictureTour::makeAnswerSteps() {
    ComposePage& page = m_window.compose();
    for (const int version : {8, 12}) {
        addStep([&page, version] {
            page.setVersion(version);
            page.send();
        });
    }
    Inspector& inspector = page.response().inspector();
    const AnswerViews& views = page.response().views();
    for (const auto& [name, view] : {std::pair{"compose-table", views.tableView()},
                                     {"compose-diff", views.diffView()},
                                     {"compose-timing", views.timingView()}}) {
        addScene(QLatin1String(name), [&inspector, view = view] { inspector.setView(view); });
    }
    addStep([&inspector] { inspector.setView(Inspector::View::TreeAndHex); });
}

void PictureTour::makeKeepingSteps() {
    ComposePage& page = m_window.compose();
    addStep([this, &page] {
        m_window.showPage(Page::Compose);
        page.history().open(m_folder.filePath(QStringLiteral("history.bsrec")));
    });
    for (const int key : {api_key::kApiVersions, api_key::kListGroups, api_key::kListOffsets, api_key::kMetadata}) {
        addStep([this, key] { send(key); });
    }
    addScene(QStringLiteral("compose-history"), [&page] { page.showHistory(); });
    addStep([this, &page] {
        page.showCollection();
        page.collection().open(m_folder.path());
        page.collection().addTemplate(
            *std::ranges::find(collectionTemplates(), "admin-reads", &CollectionTemplate::name));
    });
    addStep([&page] { page.collection().run(); });
    addScene(QStringLiteral("compose-collection"), [&page] { page.collection().openChosen(); });
}

void PictureTour::makeTrafficSteps() {
    TrafficPage& page = m_window.traffic();
    addSampleRequests();
    addStep([this, &page] {
        m_window.showPage(Page::Traffic);
        page.setFilterText(QStringLiteral("error:NONE -(api:Metadata or api:Produce or api:Fetch)"));
    });
    addStep([&page] { page.askForReplay(); });
    addStep([this] { m_window.replay().startOrStop(); });
    addWindowScene(QStringLiteral("traffic-replay"), m_window.replay(), [&page] { page.setFilterText({}); });
    addScene(QStringLiteral("traffic-marks"), [this, &page] {
        page.tools().delegate().setRules(
            {*ColourRule::parse(m_window.registry(), QStringLiteral("api:ListGroups or api:ListTransactions"), 2)});
        chooseLastExchange();
        page.tools().togglePin();
        page.model().setNote(page.table().currentIndex(), tr("before the upgrade"));
        page.table().selectRow(page.table().currentIndex().row() - 1);
    });
    addScene(QStringLiteral("traffic-statistics"), [&page] { page.tools().showStatistics(); });
}

void PictureTour::makeFrameSteps() {
    Profile staging;
    staging.name = QStringLiteral("staging");
    staging.bootstrap = QStringLiteral("kafka-1:9092,kafka-2:9092");
    staging.resolve = {QStringLiteral("kafka-1:9092=127.0.0.1:19092"), QStringLiteral("kafka-2:9092=127.0.0.1:29092")};
    staging.readOnly = true;
    const QString file = m_folder.filePath(QStringLiteral("profiles.json"));
    if (saveProfiles(file, {staging})) {
        auto* profiles = new ProfilesDialog(file, {}, &m_window);
        addWindowScene(QStringLiteral("profiles"), *profiles, [profiles] { profiles->show(); });
    }
    auto* shortcuts = new SettingsDialog(m_window.settings(), *m_window.findChild<Actions*>(), &m_window);
    shortcuts->showTab(SettingsDialog::Tab::Shortcuts);
    addWindowScene(QStringLiteral("shortcuts"), *shortcuts, [shortcuts] { shortcuts->show(); });
}

}  // namespace brokerscope
