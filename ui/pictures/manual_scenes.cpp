#include "ui/pictures/manual_scenes.h"

#include "core/schema/definitions/api_keys.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/conversation/conversation_panel.h"
#include "ui/pages/compose/response/response_panel.h"
#include "ui/pages/files/file_list_model.h"
#include "ui/pages/files/file_view.h"
#include "ui/pages/files/files_page.h"
#include "ui/pages/groups/details/group_details.h"
#include "ui/pages/groups/groups_link.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/groups/overview/event_table.h"
#include "ui/pages/traffic/proxy/fault_rules_panel.h"
#include "ui/pages/traffic/proxy/proxy_bar.h"
#include "ui/pages/traffic/proxy/proxy_form.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/parts/findings_panel.h"
#include "ui/pictures/picture_tour.h"
#include "ui/shell/file_launcher.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/message_bar.h"

#include <QAbstractProxyModel>
#include <QLineEdit>
#include <QProcess>
#include <QPushButton>
#include <QTableView>
#include <QTimer>
#include <QTreeView>

#include <set>

namespace brokerscope {
namespace {

void startConsumer(QProcess& process, const Endpoint& proxy, int number) {
    process.setStandardOutputFile(QProcess::nullDevice());
    process.startCommand(QStringLiteral("kcat -b %1 -G checkout -X client.id=checkout-%2 -X session.timeout.ms=6000 -X "
                                        "heartbeat.interval.ms=1000 orders")
                             .arg(QString::fromStdString(proxy.toString()))
                             .arg(number));
}

std::size_t heartbeatingClients(const ExchangeStore& store) {
    std::set<ConnectionId> connections;
    for (const auto& exchange : store.since({})) {
        if (exchange->client != nullptr && exchange->apiKey == api_key::kHeartbeat && exchange->errors.isEmpty()) {
            connections.insert(exchange->connection);
        }
    }
    return connections.size();
}

void startProxy(MainWindow& window) {
    window.showPage(Page::Traffic);
    window.proxy().form().listenField().setText(QStringLiteral("127.0.0.1:0"));
    window.proxy().start();
}

void addGroupsSample(PictureTour& tour, MainWindow& window, const QString& file) {
    tour.addStep(
        [&window, file] { window.workspace().open({window.findChild<FileLauncher*>()->extract(file)}, Page::Groups); });
    tour.addWait(file,
                 [&window] { return !window.workspace().isOpening() && !window.groupsLink().file()->isReading(); });
}

}  // namespace

// Clicks the default button of each response, and Send, from the first JoinGroup to the commit.
void addConversationScene(PictureTour& tour, MainWindow& window) {
    ComposePage& page = window.compose();
    MessageBar& outcome = page.response().outcome();
    tour.addStep([&window, &page] {
        window.showPage(Page::Compose);
        page.focusFilter();
        page.chooseApi(api_key::kJoinGroup);
        page.sendNow(true);
    });
    tour.addWait(QStringLiteral("a committed offset"), [&page, &outcome] {
        if (outcome.isHidden() || page.apiKey() == api_key::kOffsetCommit) {
            return !outcome.isHidden();
        }
        if (auto* next = page.conversation().nextButton()) {
            next->click();
            QTimer::singleShot(0, &page, [&page] { page.sendNow(true); });
        }
        return false;
    });
    tour.addScene(QStringLiteral("compose-conversation"), [] {});
    tour.addStep([&page] { page.conversation().findChildren<QPushButton*>().constLast()->click(); });
}

void addProxyScenes(PictureTour& tour, MainWindow& window) {
    ProxyBar& proxy = window.proxy();
    FindingsPanel& findings = window.traffic().findings();
    const std::array consumers{new QProcess(&tour), new QProcess(&tour)};
    tour.addStep([&window, &proxy, consumers] {
        startProxy(window);
        startConsumer(*consumers[0], proxy.status().bootstrap, 1);
        startConsumer(*consumers[1], proxy.status().bootstrap, 2);
    });
    tour.addWait(QStringLiteral("two kcat consumers"),
                 [&window] { return heartbeatingClients(*window.workbench().exchanges()) >= 2; });
    tour.addStep([&proxy] {
        proxy.rules().addRule(QStringLiteral("clientId:checkout-2 => preset heartbeats-dropped"));
        proxy.rules().model().item(proxy.rules().model().rowCount() - 1)->setCheckState(Qt::Checked);
    });
    tour.addWait(QStringLiteral("a dropped heartbeat"),
                 [&proxy] { return !proxy.status().ruleHits.empty() && proxy.status().ruleHits.back() > 0; });
    tour.addScene(QStringLiteral("proxy"), [&proxy] { proxy.showRules(); });
    tour.addStep([&proxy] { proxy.showRules(false); });
    const auto timeout = [&findings] {
        return std::ranges::find_if(findings.findings(), [](const Finding& one) {
            return one.code == "SESSION_TIMEOUT" && one.subject.group == "checkout" && !one.evidence.empty();
        });
    };
    tour.addWait(QStringLiteral("the session timeout"),
                 [&findings, timeout] { return timeout() != findings.findings().end(); });
    tour.addScene(QStringLiteral("findings"), [&window, &findings, timeout] {
        const Citation evidence = *mainExchangeCitation(*timeout());
        window.showPage(Page::Traffic);
        window.traffic().showFindings();
        findings.findChild<QTableView*>()->selectRow(static_cast<int>(timeout() - findings.findings().begin()));
        Q_EMIT findings.evidenceChosen(evidence);
    });
    tour.addStep([&proxy, consumers] {
        std::ranges::for_each(consumers, &QProcess::kill);
        proxy.stop();
    });
}

void addFaultyClientScene(PictureTour& tour, MainWindow& window) {
    auto* client = new QProcess(&tour);
    tour.addStep([] {});  // the proxy's bar learns of the connection after the tour
    tour.addStep([&window] { startProxy(window); });
    tour.addWait(QStringLiteral("the proxy"), [&window] { return window.proxy().status().isReady; });
    for (const char* fixes : {"", "--fix length", "--fix length checksum"}) {
        tour.addStep([&window, client, fixes] {
            const QString proxy = QString::fromStdString(window.proxy().status().bootstrap.toString());
            client->startCommand(
                QStringLiteral("python3 scripts/samples/faulty_client.py %1 %2").arg(proxy, QLatin1String(fixes)));
        });
        tour.addWait(QStringLiteral("the faulty client"), [client] { return client->state() == QProcess::NotRunning; });
    }
    constexpr int kFirstExchangeRow = 1;  // below the divider of its run
    tour.addScene(QStringLiteral("traffic-faulty-client"),
                  [&window] { window.traffic().table().selectRow(kFirstExchangeRow); });
    tour.addStep([&window] { window.proxy().stop(); });
}

void addSampleTimelineScenes(PictureTour& tour, MainWindow& window) {
    GroupsPage& page = window.groups();
    addGroupsSample(tour, window, QStringLiteral("deployments.bsrec.xz"));
    tour.addStep([&page] { page.chooseGroup(QStringLiteral("enricher")); });
    tour.addScene(QStringLiteral("groups-deployments"), [&page] {
        page.events().table().selectRow(0);
        Q_EMIT page.events().rowChosen();
    });
    addGroupsSample(tour, window, QStringLiteral("rolling-restart.bsrec"));
    tour.addScene(QStringLiteral("groups-killed-consumer"), [&page] { page.chooseGroup(QStringLiteral("payments")); });
    tour.addStep([&window] {
        FileLauncher& launcher = *window.findChild<FileLauncher*>();
        window.workspace().open(
            {launcher.extract(QStringLiteral("broker.log")), launcher.extract(QStringLiteral("consumer.log"))},
            Page::Groups);
    });
    tour.addWait(QStringLiteral("the logs' finding"), [&window] {
        return !window.workspace().isOpening() && !window.groups().details().finding().code.empty();
    });
    tour.addScene(QStringLiteral("groups-logs"), [] {});
    tour.addStep([&window] { window.workspace().select(SourceId::Live); });
}

void addDemoBrokerScenes(PictureTour& tour, MainWindow& window, const QString& logDirectory) {
    FilesPage& files = window.files();
    tour.addStep([&window, logDirectory] { window.workspace().open({logDirectory}, Page::Files); });
    tour.addWait(logDirectory, [&] { return !window.workspace().isOpening() && !files.isListing(); });
    tour.addStep([&files, logDirectory] {
        files.tree().collapseAll();
        const QModelIndex segment =
            files.model().indexOf(logDirectory.toStdString() + "/orders-0/00000000000000000000.log");
        const auto* shown = qobject_cast<QAbstractProxyModel*>(files.tree().model());
        files.tree().setCurrentIndex(shown != nullptr ? shown->mapFromSource(segment) : segment);
        files.tree().scrollTo(files.tree().currentIndex());
    });
    tour.addScene(QStringLiteral("files-log-directory"), [&files] { files.view().table().selectRow(1); });
    tour.addStep([&window] { window.workspace().select(SourceId::Live); });
    addProxyScenes(tour, window);
}

}  // namespace brokerscope
