#include "core/records/record_reader.h"
#include "core/value/json_edits/commented_json.h"
#include "core/value/json_writer.h"
#include "core/value/node_lookup.h"
#include "tests/gui/typing_window.h"
#include "ui/forms/json_editor.h"
#include "ui/pages/compose/request/tab_controller.h"
#include "ui/pages/compose/response/response_changes.h"
#include "ui/pages/compose/response_editing.h"
#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QUuid>
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <random>

namespace brokerscope {
namespace {

constexpr int kOldestProduce = 3;
constexpr int kProduceWithIds = 13;

// What the user has entered into a Produce request.
struct TypedProduce {
    int version = 0;
    QString topic;
    int timeoutMs = 0;
    QStringList values;
    bool operator==(const TypedProduce&) const = default;
};

void PrintTo(const TypedProduce& typed, std::ostream* out) {  // NOLINT(readability-identifier-naming): gtest's name
    *out << fmt::format("v{} {} {} [{}]", typed.version, typed.topic.toStdString(), typed.timeoutMs,
                        typed.values.join(u'|').toStdString());
}

QStringList g_qtWarnings;

void collectQtWarning(QtMsgType type, const QMessageLogContext& /*context*/, const QString& text) {
    const bool isOfOffscreenPlatform = text.startsWith(u"This plugin does not support");
    if (type != QtDebugMsg && type != QtInfoMsg && !isOfOffscreenPlatform) {
        g_qtWarnings.append(text);
    }
}

// Edits a request in windows that share a data folder. The fixture's own window only creates the topics.
class RandomEditing : public TypingWindow, public ::testing::WithParamInterface<unsigned> {
protected:
    void SetUp() override {
        ASSERT_NO_FATAL_FAILURE(TypingWindow::SetUp());
        for (int i = 0; i < 2; ++i) {
            createTopic(QUuid::createUuid().toString(QUuid::Id128));
        }
        m_window.hide();
        m_oldHandler = qInstallMessageHandler(collectQtWarning);
    }
    void TearDown() override {
        m_running.reset();
        qInstallMessageHandler(m_oldHandler);
        EXPECT_EQ(g_qtWarnings.join(u'\n').toStdString(), "");
    }

    void createTopic(const QString& name) {
        SendRequest request;
        request.apiKey = api_key::kCreateTopics;
        request.body = JsonBody{fmt::format(R"({{"topics":[{{"numPartitions":1,"replicationFactor":1,"name":"{}"}}]}})",
                                            name.toStdString())};
        m_window.workbench().send(std::move(request)).waitForFinished();
        ASSERT_TRUE(waitUntil([&] {
            m_window.workbench().refresh().waitForFinished();
            const TopicInfo* topic = page().current().cluster().snapshot->topic(name.toStdString());
            m_ids[name] = topic != nullptr ? topic->id : Uuid();
            return topic != nullptr;
        }));
    }

    int below(qsizetype count) { return static_cast<int>(m_random() % static_cast<unsigned>(count)); }
    static std::string valuePath(qsizetype record) {
        return fmt::format("{}[0].records[{}].value", kRecordsPath, record);
    }
    JsonEditor& jsonEditor() { return *page().request().json().findChild<JsonEditor*>(); }
    bool isConnected() { return page().current().cluster().snapshot != nullptr; }

    void restart() {
        if (m_running != nullptr) {
            m_running->close();
        }
        m_running.reset();
        WindowSettings settings;
        settings.dataFolder = m_folder.path();
        m_running = std::make_unique<MainWindow>(nullptr, settings);
        m_edited = m_running.get();
        QSignalSpy loaded(&page().tabs().store(), &TabStore::loaded);
        m_running->show();
        m_running->showPage(Page::Compose);
        ASSERT_TRUE(waitUntil([&] { return !loaded.isEmpty(); }));
        m_earlier.clear();
    }

    TypedProduce& edit(const std::string& field) {
        m_earlier.emplace_back(field, m_typed);
        return m_typed;
    }

    void typeTopic() {
        page().request().setShowingJson(false);
        const QStringList topics = m_ids.keys() + QStringList{QStringLiteral("not-created")};
        const QString& topic = topics[(topics.indexOf(m_typed.topic) + 1 + below(2)) % topics.size()];
        const bool intoId = m_typed.version == kProduceWithIds && below(2) == 0;
        typeIntoField(intoId ? "topicData[0].topicId" : "topicData[0].name", topic);
        edit("topic").topic = topic;
    }

    void typeValue() {
        static const QStringList kTexts = QStringLiteral(R"(plain|{"a": [1]}|é 中|back\slash|null| %1 )").split(u'|');
        page().request().setShowingJson(false);
        const int record = below(m_typed.values.size());
        const QString text = kTexts[below(kTexts.size())] + QString::number(++m_serial);
        typeIntoField(valuePath(record).c_str(), text);
        edit(valuePath(record)).values[record] = text;
    }

    void addRecord() {
        page().request().setShowingJson(false);
        page().request().form().goTo(QString::fromStdString(valuePath(m_typed.values.size() - 1)));
        QTest::keyClick(&form(), Qt::Key_Insert);
        edit(std::to_string(++m_serial)).values.append(inForm().values.last());
    }

    void typeTimeoutIntoJson() {
        page().request().setShowingJson(true);
        jsonEditor().moveCursor(QTextCursor::Start);
        ASSERT_TRUE(jsonEditor().find(QStringLiteral(R"("timeoutMs": %1)").arg(m_typed.timeoutMs)));
        jsonEditor().insertPlainText(QStringLiteral(R"("timeoutMs": %1)").arg(++m_serial));
        edit("json").timeoutMs = m_serial;
        ASSERT_TRUE(waitUntil([this] { return inForm().timeoutMs == m_serial; }));
    }

    // The connection, if there is none yet, completes between two keys.
    void typeTimeoutWhileConnecting() {
        page().request().setShowingJson(false);
        page().request().form().goTo(QStringLiteral("timeoutMs"));
        QTest::keyClick(&form(), Qt::Key_F2);
        const QPointer editor = form().indexWidget(form().currentIndex());
        ASSERT_NE(editor, nullptr);
        type(*editor, QString::number(++m_serial));
        if (!isConnected()) {
            m_running->connectTo(fixtureBootstrap());
            ASSERT_TRUE(waitUntil([this] { return isConnected(); }));
        }
        ASSERT_TRUE(editor != nullptr && editor->isVisible());
        QTest::keyClicks(editor, QStringLiteral("000"));
        QTest::keyClick(editor, Qt::Key_Return);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::MetaCall);
        edit("timeoutMs").timeoutMs = m_serial * 1000;
    }

    void changeVersion() {
        const bool toIds = m_typed.version != kProduceWithIds && below(2) == 0;
        m_typed.version = toIds ? kProduceWithIds : kOldestProduce + below(kProduceWithIds - kOldestProduce);
        page().setVersion(m_typed.version);
    }

    void changeView() {
        if (below(2) == 0) {
            page().request().setShowingJson(!page().request().isShowingJson());
        } else {
            page().setEditingBytes(true);
            page().setEditingBytes(false);
        }
    }

    // Edits of one field that follow each other may be undone together. Only the JSON takes its version back along.
    void undo() {
        if (m_earlier.empty()) {
            return;
        }
        page().draft().undo();
        const std::string field = m_earlier.back().first;
        const int version = m_typed.version;
        do {
            m_typed = m_earlier.back().second;
            m_typed.version = field == "json" ? m_typed.version : version;
            m_earlier.pop_back();
        } while (inForm() != m_typed && !m_earlier.empty() && m_earlier.back().first == field);
    }

    TypedProduce inForm() {
        TypedProduce found{page().version(),
                           QString::fromStdString(entered("topicData[0].name")),
                           field("timeoutMs").data(Qt::EditRole).toInt(),
                           {}};
        while (field(valuePath(found.values.size()).c_str()).isValid()) {
            found.values.append(QString::fromStdString(entered(valuePath(found.values.size()).c_str())));
        }
        return found;
    }

    TypedProduce inJson() {
        const bool wasShown = page().request().isShowingJson();
        page().request().setShowingJson(true);
        const QJsonDocument body = QJsonDocument::fromJson(jsonEditor().toPlainText().toUtf8());
        page().request().setShowingJson(wasShown);
        const QJsonValue topic = body[u"topicData"][0];
        EXPECT_TRUE(topic[u"topicId"].isUndefined());
        TypedProduce found{page().version(), topic[u"name"].toString(), body[u"timeoutMs"].toInt(), {}};
        for (const QJsonValue record : topic[u"partitionData"][0][u"records"].toArray()) {
            EXPECT_TRUE(record[u"timestamp"].isUndefined());
            found.values.append(record[u"value"].toString());
        }
        return found;
    }

    TypedProduce inBytes() {
        const NodeRef root = NodeRef::root(page().request().tree());
        TypedProduce found{static_cast<int>(findPath(root, "header.requestApiVersion").node().integer),
                           m_typed.topic,
                           static_cast<int>(findPath(root, "timeoutMs").node().integer),
                           {}};
        if (found.version == kProduceWithIds) {
            const Uuid id = isConnected() ? m_ids.value(m_typed.topic) : Uuid();
            EXPECT_TRUE(std::ranges::equal(findPath(root, "topicData[0].topicId").content(), id.bytes));
        } else {
            found.topic = QString::fromUtf8(asText(findPath(root, "topicData[0].name").content()));
        }
        BatchIterator entries(findPath(root, kRecordsPath).content());
        RecordReader reader;
        for (BatchEntry entry; entries.next(entry);) {
            for (reader.open(entry); reader.next();) {
                EXPECT_GE(reader.record().timestamp, m_beginMs);
                EXPECT_LE(reader.record().timestamp, QDateTime::currentMSecsSinceEpoch());
                found.values.append(QString::fromUtf8(asText(reader.record().value.bytes)));
            }
        }
        return found;
    }

    std::mt19937 m_random{GetParam()};
    std::int64_t m_beginMs = QDateTime::currentMSecsSinceEpoch();
    QTemporaryDir m_folder;
    std::unique_ptr<MainWindow> m_running;
    QMap<QString, Uuid> m_ids;
    TypedProduce m_typed;
    std::vector<std::pair<std::string, TypedProduce>> m_earlier;  // the edited field, and the request before
    int m_serial = 0;                                             // makes every entered value a new one
    QtMessageHandler m_oldHandler = nullptr;
};

TEST_P(RandomEditing, TheFormTheJsonAndTheBytesHaveWhatWasTyped) {
    const std::vector<std::pair<const char*, std::function<void()>>> steps{
        {"topic", [this] { typeTopic(); }},
        {"value", [this] { typeValue(); }},
        {"record", [this] { addRecord(); }},
        {"json", [this] { typeTimeoutIntoJson(); }},
        {"connect", [this] { typeTimeoutWhileConnecting(); }},
        {"version", [this] { changeVersion(); }},
        {"view", [this] { changeView(); }},
        {"undo", [this] { undo(); }},
        {"restart", [this] { restart(); }}};
    ASSERT_NO_FATAL_FAILURE(restart());
    page().chooseApi(api_key::kProduce);
    m_typed = inForm();
    typeTopic();
    m_earlier.clear();
    constexpr int kSteps = 60;
    std::string done;
    for (int i = 0; i < kSteps && !HasFailure(); ++i) {
        const auto& [name, step] = steps[static_cast<std::size_t>(below(std::ssize(steps)))];
        done += std::string(" ") + name;
        SCOPED_TRACE(done);
        ASSERT_NO_FATAL_FAILURE(step());
        ASSERT_EQ(inForm(), m_typed);
        ASSERT_EQ(inJson(), m_typed);
        ASSERT_EQ(inBytes(), m_typed);
    }
}

INSTANTIATE_TEST_SUITE_P(Seeds, RandomEditing, ::testing::Range(1U, 7U));

// Fields that a message has in all versions of a range.
struct EditedMessage {
    const char* api;
    bool isResponse;
    int oldest;
    int newest;
    std::vector<std::string> numbers;
    std::vector<std::string> texts;
};

const std::vector<EditedMessage> kEditedMessages{
    {"Fetch", false, 4, 12, {"maxWaitMs", "topics[0].partitions[0].fetchOffset"}, {"topics[0].topic"}},
    {"OffsetCommit", false, 2, 9, {"topics[0].partitions[0].committedOffset"}, {"groupId", "topics[0].name"}},
    {"CreateTopics", false, 2, 7, {"topics[0].numPartitions", "timeoutMs"}, {"topics[0].name"}},
    {"Produce",
     true,
     3,
     12,
     {"throttleTimeMs", "responses[0].partitionResponses[0].baseOffset"},
     {"responses[0].name"}},
    {"Metadata", true, 3, 13, {"throttleTimeMs"}, {"clusterId"}},
    {"JoinGroup", true, 2, 9, {"generationId", "throttleTimeMs"}, {"leader", "memberId"}}};

// The same for other requests and for responses. The parameter is the message and the seed.
class RandomFieldEditing : public RandomEditing {
protected:
    using Values = std::map<std::string, std::string>;  // JSON by path

    std::string nextValue(const std::string& path) {
        const std::string number = std::to_string(++m_serial);
        return std::ranges::count(m_message.texts, path) > 0 ? fmt::format(R"("é {}")", number) : number;
    }

    const std::string& anyPath() { return std::next(m_values.begin(), below(std::ssize(m_values)))->first; }

    void typeInto(const std::string& path) {
        page().request().setShowingJson(false);
        m_undone.push_back(m_values);
        m_values[path] = nextValue(path);
        typeIntoField(path.c_str(), QString::fromStdString(m_values[path]).remove(u'"'));
        page().draft().endTyping();
    }

    void typeIntoJson(const std::string& path) {
        page().request().setShowingJson(true);
        jsonEditor().moveCursor(QTextCursor::Start);
        ASSERT_TRUE(jsonEditor().find(QString::fromStdString(": " + m_values[path])));
        m_undone.push_back(m_values);
        m_values[path] = nextValue(path);
        jsonEditor().insertPlainText(QString::fromStdString(": " + m_values[path]));
        ASSERT_TRUE(waitUntil([&] { return valuesInBytes() == m_values; }));
    }

    void undoOne() {
        if (!m_undone.empty()) {
            page().draft().undo();
            // Edits of the JSON that follow each other are one step.
            const auto step = std::ranges::find(m_undone, valuesInBytes());
            ASSERT_NE(step, m_undone.end());
            m_values = *step;
            m_undone.erase(step, m_undone.end());
        }
    }

    Values valuesBy(const std::function<std::string(const std::string&)>& read) const {
        Values found;
        for (const auto& entry : m_values) {
            found[entry.first] = read(entry.first);
        }
        return found;
    }

    Values valuesInBytes() {
        const NodeRef root = NodeRef::root(page().request().tree());
        return valuesBy([&root](const std::string& path) { return toJson(findPath(root, path.c_str())); });
    }

    void expectAllViews() {
        EXPECT_EQ(page().tab().isResponse(), m_message.isResponse);
        EXPECT_EQ(valuesInBytes(), m_values);
        EXPECT_EQ(valuesBy([this](const std::string& path) {
                      const std::string text = entered(path.c_str());
                      return std::ranges::count(m_message.texts, path) > 0 ? '"' + text + '"' : text;
                  }),
                  m_values);
        const bool wasShown = page().request().isShowingJson();
        page().request().setShowingJson(true);
        const CommentedJson json = CommentedJson::parse(jsonEditor().toPlainText().toStdString()).value();
        page().request().setShowingJson(wasShown);
        EXPECT_EQ(
            valuesBy([&json](const std::string& path) { return std::string(json.textOf(json.nearestPart(path))); }),
            m_values);
    }

    void openMessage() {
        const int apiKey = m_running->registry().apiByName(m_message.api)->key;
        if (m_message.isResponse) {
            page().responseEditing().showApi(apiKey, m_message.newest);
        } else {
            page().tabs().showApi(apiKey, m_message.newest);
        }
        ASSERT_TRUE(
            waitUntil([&] { return page().apiKey() == apiKey && page().tab().isResponse() == m_message.isResponse; }));
        m_serial = 1000;  // no value begins like another
        for (const auto& paths : {m_message.numbers, m_message.texts}) {
            std::ranges::for_each(paths, [this](const std::string& path) { typeInto(path); });
        }
        m_undone.clear();
    }

    const EditedMessage& m_message = kEditedMessages.at(GetParam());
    Values m_values;
    std::vector<Values> m_undone;
};

TEST_P(RandomFieldEditing, TheFormTheJsonTheBytesAndTheRuleHaveWhatWasTyped) {
    const std::vector<std::pair<const char*, std::function<void()>>> steps{
        {"form", [this] { typeInto(anyPath()); }},
        {"json", [this] { typeIntoJson(anyPath()); }},
        {"version", [this] { page().setVersion(m_message.oldest + below(m_message.newest - m_message.oldest + 1)); }},
        {"view", [this] { changeView(); }},
        {"undo", [this] { undoOne(); }},
        {"restart", [this] {
             restart();
             m_undone.clear();
         }}};
    ASSERT_NO_FATAL_FAILURE(restart());
    ASSERT_NO_FATAL_FAILURE(openMessage());
    constexpr int kSteps = 30;
    std::string done = m_message.api;
    for (int i = 0; i < kSteps && !HasFailure(); ++i) {
        const auto& [name, step] = steps[static_cast<std::size_t>(below(std::ssize(steps)))];
        done += std::string(" ") + name;
        SCOPED_TRACE(done);
        ASSERT_NO_FATAL_FAILURE(step());
        expectAllViews();
    }
    if (m_message.isResponse) {
        ResponseChanges& changes = page().responseEditing().changes();
        ASSERT_TRUE(waitUntil([&] { return changes.isCurrent(); }));
        const std::string rule = changes.shownRule().toStdString();
        for (const auto& [path, value] : m_values) {
            std::string expected = fmt::format("set response.{}={} ", path, value);
            if (path == "responses[0].name") {  // it selects the element
                expected = fmt::format("set response.responses[name:{}].", value);
            } else if (path.ends_with("baseOffset")) {
                expected = fmt::format("].partitionResponses[index:0].baseOffset={} ", value);
            }
            EXPECT_THAT(rule, ::testing::HasSubstr(expected));
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Messages, RandomFieldEditing,
                         ::testing::Range(0U, static_cast<unsigned>(kEditedMessages.size())));

}  // namespace
}  // namespace brokerscope
