#include "core/net/login/sasl_session.h"
#include "tests/unit/core/net/playbook.h"

namespace brokerscope {
namespace {

// Wraps each write in brackets, as TLS wraps it in a record.
class BracketLayer : public ByteLayer {
public:
    LayerOutput start() override { return {{}, {}, true, std::nullopt}; }
    LayerOutput received(ByteView bytes) override { return {{}, {bytes.begin(), bytes.end()}, false, std::nullopt}; }
    LayerOutput send(ByteView bytes) override {
        const std::string record = '[' + toHex(bytes) + ']';
        return {{record.begin(), record.end()}, {}, false, std::nullopt};
    }
};

TEST(SecuredConnection, PacedWritesSplitFramesAndNotRecords) {
    ConnectionSettings settings;
    settings.makeLayers = [] {
        std::vector<std::unique_ptr<ByteLayer>> layers;
        layers.push_back(std::make_unique<BracketLayer>());
        return layers;
    };
    Playbook book(settings);
    book.becomeReady();
    OutgoingRequest request{1, std::make_shared<const ByteBuffer>(*fromHex("0000000a0012000000000007ffff"))};
    request.pace.pieceBytes = 8;
    book.play(connection_event::Send{request});
    EXPECT_EQ(asText(book.all<connection_command::Write>().at(0)->bytes), "[0000000a00120000]");
    book.play(connection_event::TimerExpired{TimerId::Pause});
    EXPECT_EQ(asText(book.all<connection_command::Write>().at(0)->bytes), "[00000007ffff]");
}

TEST(SaslSession, C069HoldsBackWhatCouldBeReadAfterItsEnd) {
    constexpr std::int64_t kSecond = 1'000'000'000;
    SaslSession session(0, 100'000);
    EXPECT_EQ(session.renewAtNs(), 80 * kSecond);
    session.noteWritten(79 * kSecond);
    EXPECT_TRUE(session.mayWrite(60 * kSecond, true));
    session.noteWritten(90 * kSecond);
    EXPECT_FALSE(session.mayWrite(60 * kSecond, true));
    EXPECT_TRUE(session.mayWrite(60 * kSecond, false));
    EXPECT_FALSE(session.mayWrite(80 * kSecond, false));
    EXPECT_GT(SaslSession(0, 100).renewAtNs(), kSecond);
}

}  // namespace
}  // namespace brokerscope
