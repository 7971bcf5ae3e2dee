// walk_bench BOOTSTRAP CAPTURE [PART]: walks through every page of the window, and prints how long each action holds
// the GUI thread. The cluster is that of bench_walk.py. PART is cluster, compose, copy or capture. For scripts/bench.sh
// ui.
#include "core/schema/definitions/api_keys.h"
#include "core/value/json_reader.h"
#include "tests/bench/widget_walk.h"
#include "ui/forms/draft_form.h"
#include "ui/inspector/element_table_pane.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/request/request_pane.h"
#include "ui/pages/compose/response/response_panel.h"
#include "ui/pages/compose/response_editing.h"
#include "ui/pages/topics/topic_tabs.h"
#include "ui/pages/topics/topics_page.h"
#include "ui/shell/main_window.h"
#include "ui/style/application_style.h"
#include "ui/style/fonts.h"
#include "ui/workspace/actions.h"
#include "ui/workspace/workspace.h"

#include <QApplication>
#include <QStackedWidget>
#include <QTemporaryDir>
#include <QThreadPool>
#include <QTreeView>

#include <fmt/format.h>
#include <sys/resource.h>

namespace brokerscope::bench {
namespace {

constexpr QSize kWalkedWindowSize{1366, 768};
constexpr int kWalkedTopics = 5000;  // as bench_walk.py creates them
constexpr int kWalkedConfigsVersion = 4;
constexpr int kWalkedMetadataVersion = 12;

std::string configsRequest() {
    std::string resources;
    for (int topic = 0; topic < kWalkedTopics; ++topic) {
        resources +=
            fmt::format(R"({}{{"resourceType":2,"resourceName":"walk.service-{}.events","configurationKeys":null}})",
                        topic == 0 ? "" : ",", topic);
    }
    return R"({"resources":[)" + resources + "]}";
}

void printPeakMemory() {
    constexpr long kKibPerMib = 1024;
    rusage usage{};
    getrusage(RUSAGE_SELF, &usage);
    fmt::print("              peak memory: {} MiB\n", usage.ru_maxrss / kKibPerMib);
}

class PageWalk {
public:
    explicit PageWalk(MainWindow& window) : m_window(window) {}

    void connectTo(const QString& bootstrap) {
        m_walk.beginScene(QStringLiteral("Connecting"));
        bool isConnected = false;
        const QObject listener;
        QObject::connect(&m_window, &MainWindow::connected, &listener, [&] { isConnected = true; });
        m_walk.act(
            QStringLiteral("connect"), [&] { m_window.connectTo(bootstrap); }, [&] { return isConnected; });
    }

    void walkCluster() {
        for (const Page page : kPages) {
            walkPage(page, pageTitle(page));
        }
        m_walk.beginScene(QStringLiteral("Topics, a topic with records"));
        for (const char* topic : {"walk.service-0.events", "__consumer_offsets"}) {
            m_walk.act(QStringLiteral("go to ") + QLatin1String(topic), [&] {
                m_window.workspace().go({Page::Topics, {.topic = QLatin1String(topic)}});
            });
            m_walk.explore(recordSide());
        }
        m_walk.beginScene(QStringLiteral("The whole window"));
        trigger(ActionId::Refresh);
        trigger(ActionId::QuickGo);
        if (QWidget* search = QApplication::focusWidget()) {
            m_walk.act(QStringLiteral("search everywhere: type"),
                       [&] { WidgetWalk::pressKey(*search, Qt::Key_E, QStringLiteral("e")); });
            WidgetWalk::pressKey(*search, Qt::Key_Escape);
        }
        for (const ActionId id :
             {ActionId::ThemeDark, ActionId::ThemeLight, ActionId::LargerText, ActionId::SmallerText}) {
            trigger(id);
        }
    }

    void walkCompose() {
        m_walk.beginScene(QStringLiteral("Compose, Metadata"));
        send(api_key::kMetadata, kWalkedMetadataVersion, R"({"topics":null,"allowAutoTopicCreation":false})");
        walkResponse(QStringLiteral("topics[2500].partitions[0].leaderId"));
        m_walk.beginScene(QStringLiteral("Compose, DescribeConfigs"));
        send(api_key::kDescribeConfigs, kWalkedConfigsVersion, configsRequest());
        walkResponse(QStringLiteral("results[2500].configs[0].name"));
        m_walk.beginScene(QStringLiteral("Compose, its request"));
        typeInForm(QStringLiteral("resources[2500].resourceName"));
        m_walk.explore(m_window.compose().request());
    }

    void walkCopy() {
        m_walk.beginScene(QStringLiteral("Compose, a copy of its response"));
        ComposePage& page = m_window.compose();
        send(api_key::kDescribeConfigs, kWalkedConfigsVersion, configsRequest());
        const auto response = page.response().inspector().tree();
        m_walk.act(
            QStringLiteral("edit a copy"), [&] { page.responseEditing().openCopy(response); },
            [&] { return page.tab().isResponse(); });
        typeInForm(QStringLiteral("results[2500].resourceName"));
        trigger(ActionId::UndoChange);
        trigger(ActionId::PreviousTab);
        trigger(ActionId::NextTab);
        m_walk.explore(page.request().form());
        trigger(ActionId::CloseTab);
    }

    void walkCapture(const QString& path) {
        m_walk.beginScene(QStringLiteral("Opening the capture"));
        const Workspace& workspace = m_window.workspace();
        m_window.showPage(Page::Traffic);
        m_walk.act(
            QStringLiteral("open"), [&] { m_window.openFiles({path}); },
            [&] { return !workspace.source().isLive() && !workspace.feed(workspace.source().id)->isReading(); });
        printPeakMemory();
        for (const Page page : {Page::Topics, Page::Traffic, Page::Groups, Page::Files}) {
            walkPage(page, pageTitle(page) + QStringLiteral(" of the capture"));
            printPeakMemory();
        }
        m_walk.beginScene(QStringLiteral("Closing the capture"));
        trigger(ActionId::CloseSource);
    }

    void finish() { m_walk.finish(); }

private:
    QWidget& shownPage() const {
        return *m_window.findChild<QStackedWidget*>({}, Qt::FindDirectChildrenOnly)->currentWidget();
    }

    QWidget& recordSide() const { return *m_window.topics().tabs().parentWidget(); }

    void walkPage(Page page, const QString& name) {
        m_walk.beginScene(name);
        m_walk.act(QStringLiteral("show the page"), [&] { m_window.showPage(page); });
        if (page == Page::Topics) {
            printPeakMemory();
        }
        m_walk.explore(shownPage());
    }

    void trigger(ActionId id) {
        QAction* action = m_window.findChild<Actions*>()->action(id);
        m_walk.act(action->iconText(), [action] { action->trigger(); });
    }

    void send(int apiKey, int version, const std::string& body) {
        ComposePage& page = m_window.compose();
        m_window.showPage(Page::Compose);
        ComposedRequest request;
        request.apiKey = static_cast<std::int16_t>(apiKey);
        request.version = static_cast<std::int16_t>(version);
        request.body = draftFromJson(m_window.registry().request(apiKey, version).value()->spec, body).value().draft;
        m_walk.act(QStringLiteral("open the request"), [&] { page.openComposed(request, {}); });
        sendAgain(QStringLiteral("send"));
        fmt::print("              the response has {} bytes\n", page.response().inspector().tree()->bytes->size());
    }

    void sendAgain(const QString& name) {
        ComposePage& page = m_window.compose();
        const QObject listener;
        bool hasResponse = false;
        QObject::connect(&page, &ComposePage::answered, &listener, [&] { hasResponse = true; });
        m_walk.act(
            name, [&] { page.send(); }, [&] { return hasResponse; });
    }

    void walkResponse(const QString& path) {
        Inspector& inspector = m_window.compose().response().inspector();
        sendAgain(QStringLiteral("send again"));
        m_walk.explore(inspector);
        for (QAction* copy : inspector.findChild<ElementTablePane*>()->table().actions()) {
            if (copy->text().startsWith(u"Copy all")) {
                m_walk.act(copy->text(), [copy] { copy->trigger(); });
            }
        }
        inspector.setView(Inspector::View::Json);
        sendAgain(QStringLiteral("send with JSON shown"));
        m_walk.act(QStringLiteral("go to a field"), [&] {
            inspector.setView(Inspector::View::TreeAndHex);
            inspector.goToPath(path);
        });
        sendAgain(QStringLiteral("send with that field selected"));
        m_walk.explore(*inspector.findChild<QStackedWidget*>()->currentWidget());
    }

    void typeInForm(const QString& path) {
        DraftForm& form = m_window.compose().request().form();
        m_walk.act(QStringLiteral("go to a field of the form"), [&] {
            form.goTo(path);
            form.view()->setFocus();
        });
        for (const char* name : {"the first key", "the next key"}) {
            m_walk.act(QLatin1String(name),
                       [&] { WidgetWalk::pressKey(*m_window.focusWidget(), Qt::Key_X, QStringLiteral("x")); });
        }
        constexpr std::chrono::seconds kUntilTabsAreSaved{3};
        const QDeadlineTimer saved(kUntilTabsAreSaved);
        m_walk.act(
            QStringLiteral("end typing"), [&] { WidgetWalk::pressKey(*m_window.focusWidget(), Qt::Key_Return); },
            [&] { return saved.hasExpired(); });
    }

    MainWindow& m_window;
    WidgetWalk m_walk;
};

}  // namespace
}  // namespace brokerscope::bench

int main(int argc, char** argv) {
    using namespace brokerscope;
    if (!qEnvironmentVariableIsSet("QT_QPA_PLATFORM")) {
        qputenv("QT_QPA_PLATFORM", "offscreen");
    }
    qputenv("QT_LOGGING_RULES", "default.warning=false");  // about what that platform does not support
    std::ignore = std::setvbuf(stdout, nullptr, _IOLBF, BUFSIZ);
    QApplication application(argc, argv);
    applyStyle(application, Theme::Light, kStandardFontSize);
    const QStringList arguments = QApplication::arguments();
    const auto isWanted = [parts = arguments.mid(3)](QStringView part) {
        return parts.isEmpty() || parts.contains(part);
    };
    const QTemporaryDir data;
    WindowSettings settings;
    settings.dataFolder = data.path();
    MainWindow window(nullptr, settings);
    window.resize(bench::kWalkedWindowSize);
    window.show();
    QApplication::processEvents();
    bench::PageWalk walk(window);
    // First, so that the peak memory is its own.
    if (isWanted(u"capture")) {
        walk.walkCapture(arguments.value(2));
    }
    if (isWanted(u"cluster") || isWanted(u"compose") || isWanted(u"copy")) {
        walk.connectTo(arguments.value(1));
    }
    if (isWanted(u"compose")) {
        walk.walkCompose();
    }
    if (isWanted(u"copy")) {
        walk.walkCopy();
    }
    if (isWanted(u"cluster")) {
        walk.walkCluster();
    }
    walk.finish();
    window.retire();
    QThreadPool::globalInstance()->waitForDone();
    return 0;
}
