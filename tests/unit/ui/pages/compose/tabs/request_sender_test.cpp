#include "ui/pages/compose/tabs/request_sender.h"

#include "core/codec/decoder.h"
#include "core/schema/definitions/api_keys.h"
#include "core/workbench/raw_request.h"
#include "tests/unit/ui/models/reading.h"

#include <QSignalSpy>

#include <gtest/gtest.h>

#include <algorithm>

namespace brokerscope {
namespace {

class RequestSenderTest : public ::testing::Test {
protected:
    static constexpr int kVersion = 12;
    static constexpr std::chrono::milliseconds kTimeout{7'000};

    RequestSenderTest() {
        m_current.setTab(std::make_shared<RequestTab>());
        m_current->apiKey = api_key::kMetadata;
        m_current.draft().setDraft(m_current.example(api_key::kMetadata, kVersion), kVersion);
        m_sender.setState(ClusterState::Connected);
    }

    EditorValues m_editors{nullptr, QStringLiteral("controller"), {}, kTimeout};
    bool m_isInputInvalid = false;
    Workbench m_workbench{std::make_shared<ExchangeStore>()};
    CurrentTab m_current{testing::reading(), [this] { return m_editors; }};
    RequestSender m_sender{m_workbench, m_current, [this] { return m_isInputInvalid; }};
    QSignalSpy m_started{&m_sender, &RequestSender::started};
};

TEST_F(RequestSenderTest, RequestHasTheDraftAndTheEditorValues) {
    const auto request = m_sender.makeRequest();
    ASSERT_TRUE(request);
    EXPECT_EQ(request->apiKey, api_key::kMetadata);
    EXPECT_EQ(request->version, kVersion);
    EXPECT_EQ(request->target.kind, TargetKind::Controller);
    EXPECT_EQ(request->timeout, kTimeout);
    EXPECT_FALSE(request->rawFrame);
}

TEST_F(RequestSenderTest, EditedBytesReplaceTheDraft) {
    m_editors.straySecrets = {{1, 2, 3, 4}};
    m_editors.editedFrame = m_current.draft().preview();
    m_current.draft().setVersion(kVersion - 1);
    const auto request = m_sender.makeRequest();
    ASSERT_TRUE(request);
    EXPECT_EQ(request->rawFrame, *m_editors.editedFrame->bytes);
    EXPECT_EQ(request->straySecrets, m_editors.straySecrets);
}

TEST_F(RequestSenderTest, InvalidInputIsNotSent) {
    m_isInputInvalid = true;
    m_sender.send(true);
    EXPECT_TRUE(m_started.isEmpty());
    EXPECT_FALSE(m_sender.isCorrelationIdUsed());
}

TEST_F(RequestSenderTest, NothingIsSentWithoutACluster) {
    const QSignalSpy notConnected(&m_sender, &RequestSender::notConnected);
    m_sender.setState(ClusterState::Disconnected);
    m_sender.send(true);
    EXPECT_TRUE(m_started.isEmpty());
    EXPECT_EQ(notConnected.size(), 1);
}

TEST_F(RequestSenderTest, EveryExampleIsAWriteExactlyIfItsBytesAre) {
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    for (const ApiInfo& api : registry.apis()) {
        const int version = m_current.newestVersion(api.key);
        if (registry.request(api.key, version)) {
            m_current.draft().setDraft(m_current.example(api.key, version), version);
            EXPECT_EQ(m_current.isWrite(), changeByRawBytes(registry, m_current.frame(), {{}, true}, {}).has_value())
                << api.name;
        }
    }
}

TEST_F(RequestSenderTest, AReadWhoseBytesMayWriteIsAWrite) {
    DraftModel& draft = m_current.draft();
    ASSERT_FALSE(m_current.isWrite());
    const ByteBuffer read = m_current.frame();
    draft.editor().setWrittenLength(draft.indexOfPath(QStringLiteral("topics")), 1);
    EXPECT_TRUE(m_current.isWrite()) << "Metadata that cannot be decoded";
    draft.undo();
    draft.setData(draft.indexOfPath(QStringLiteral("header.requestApiKey")), int{api_key::kDeleteTopics});
    EXPECT_TRUE(m_current.isWrite());

    const auto edit = [this](const ByteBuffer& bytes) {
        m_editors.editedFrame =
            decodeRequestFrame(SchemaRegistry::embedded(), std::make_shared<const ByteBuffer>(bytes));
    };
    draft.setDraft(m_current.example(api_key::kListGroups, 0), 0);
    ByteBuffer both = m_current.frame();
    draft.setDraft(m_current.example(api_key::kDeleteTopics, 1), 1);
    std::ranges::copy(m_current.frame(), std::back_inserter(both));
    edit(read);
    EXPECT_FALSE(m_current.isWrite());
    edit(both);
    EXPECT_TRUE(m_current.isWrite());
}

}  // namespace
}  // namespace brokerscope
