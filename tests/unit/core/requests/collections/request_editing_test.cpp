#include "core/requests/collections/edited_request.h"
#include "core/requests/collections/request_file_changes.h"
#include "core/requests/collections/request_opening.h"
#include "core/requests/collections/request_writing.h"

#include "core/requests/collections/file_change.h"
#include "tests/support/temporary_path.h"

#include <filesystem>
#include <fstream>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

const SchemaRegistry& definitions() {
    return SchemaRegistry::embedded();
}

PlanContext editingContext() {
    PlanContext context;
    context.registry = &definitions();
    context.checkTarget = [](std::string_view target) -> std::optional<Error> {
        return target.starts_with("{{") || target == "-1" ? std::optional(Error{}) : std::nullopt;
    };
    return context;
}

CollectedChain chainOf(const std::vector<std::string>& texts) {
    CollectedChain chain;
    for (const std::string& text : texts) {
        const std::string path = std::to_string(chain.requests.size() + 1) + ".request";
        chain.requests.push_back({path, "checks/" + path, *RequestFile::parse(text)});
    }
    return chain;
}

auto openLast(const CollectedChain& chain) {
    return openRequestFile(chain, chain.requests.size() - 1, {}, editingContext(), [](int) { return 4; });
}

DraftValue& field(ValueDraft& draft, std::string_view name) {
    return draft.root.fields[draft.spec->root.find(name)->index];
}

const std::string kHeartbeatFile = "# Still there\n"
                                   "api: Heartbeat\n"
                                   "target: {{coordinator}}\n"
                                   "x-owner: us\n"
                                   "expect: response.errorCode == NONE\n"
                                   "\n"
                                   "{\n"
                                   "  \"groupId\": \"billing\",  // ours\n"
                                   "  \"generationId\": \"{{generation}}\",\n"
                                   "  \"memberId\": \"{{member}}\"\n"
                                   "}\n";
const std::string kJoinFile =
    "api: JoinGroup\nset: member = response.memberId\nset: generation = response.generationId\n";
const std::string kFindFile = "api: FindCoordinator\nset: coordinator = response.coordinators[0].nodeId\n";

TEST(RequestOpening, WhatNoAnswerHasSetYetHasAStandIn) {
    const auto opened = openLast(chainOf({kFindFile, kJoinFile, kHeartbeatFile}));
    ASSERT_TRUE(opened) << opened.error().front().line();
    EXPECT_EQ(opened->request.apiKey, 12);
    EXPECT_EQ(opened->request.version, 4) << "the version that is usual";
    EXPECT_EQ(opened->request.target, "auto") << "nobody is called {{coordinator}}";
    ASSERT_TRUE(opened->request.body);
    ValueDraft body = opened->request.body->clone();
    EXPECT_EQ(std::get<DraftText>(field(body, "memberId")).bytes, "{{member}}");
    EXPECT_EQ(std::get<std::int64_t>(field(body, "generationId")), StandIn::kNumber);
    ASSERT_EQ(opened->standIns.size(), 3u);
    EXPECT_EQ(opened->standIns[1].setBy, "2.request");
}

TEST(RequestOpening, OnlyVariablesThatAreUsedHaveStandIns) {
    const auto opened = openLast(chainOf({kJoinFile, "api: Heartbeat\nname: member {{ generation }}\n"}));
    ASSERT_TRUE(opened) << opened.error().front().line();
    ASSERT_EQ(opened->standIns.size(), 1u);
    EXPECT_EQ(opened->standIns[0].name, "generation");
}

TEST(RequestOpening, ErrorsHaveTheirPlaces) {
    const auto opened = openLast(chainOf({"api: Metadata\n\n{\n  \"topicz\": []\n}\n"}));
    ASSERT_FALSE(opened);
    EXPECT_THAT(opened.error().front().line(), HasSubstr("checks/1.request:4:3: "));
}

TEST(RequestWriting, AnUnchangedRequestLeavesTheFileAsItIs) {
    const CollectedChain chain = chainOf({kFindFile, kJoinFile, kHeartbeatFile});
    const auto opened = openLast(chain);
    RequestFile file = chain.requests.back().content;
    EXPECT_THAT(writeRequest(file, opened->request, {&opened->request, &opened->scope}, definitions()), IsEmpty());
    EXPECT_EQ(file.text(), kHeartbeatFile);
}

TEST(RequestWriting, AChangeTouchesItsPlaceAlone) {
    const CollectedChain chain = chainOf({kFindFile, kJoinFile, kHeartbeatFile});
    const auto opened = openLast(chain);
    ComposedRequest changed = opened->request.clone();
    field(*changed.body, "groupId") = DraftText{"payments"};
    changed.version = 3;
    changed.target = "2";
    RequestFile file = chain.requests.back().content;
    writeRequest(file, changed, {&opened->request, &opened->scope}, definitions());
    EXPECT_THAT(file.text(), HasSubstr("\"groupId\": \"payments\",  // ours\n"));
    EXPECT_THAT(file.text(), HasSubstr("\"generationId\": \"{{generation}}\",\n"));
    EXPECT_THAT(file.text(), HasSubstr("version: 3\n"));
    EXPECT_THAT(file.text(), HasSubstr("target: 2\n"));
    EXPECT_THAT(file.text(), HasSubstr("x-owner: us\n"));
    EXPECT_THAT(file.text(), HasSubstr("# Still there\n"));
}

TEST(RequestWriting, ANewFileReadsAsItsRequest) {
    const auto layout = definitions().request(12, 4);
    ComposedRequest request;
    request.apiKey = 12;
    request.version = 4;
    request.target = "1";
    request.header = ValueDraft::fromDefaults(*definitions().spec("RequestHeader"));
    field(*request.header, "clientId") = DraftText{"me"};
    field(*request.header, "correlationId") = std::int64_t{77};
    request.body = ValueDraft::fromDefaults((*layout)->spec);
    field(*request.body, "groupId") = DraftText{"billing"};
    const auto [file, lost] = newRequestFile(request, definitions());
    EXPECT_THAT(lost, IsEmpty());
    EXPECT_THAT(file.text(), HasSubstr("api: Heartbeat\n"));
    EXPECT_THAT(file.text(), HasSubstr("client-id: me\n"));
    EXPECT_THAT(file.text(), HasSubstr("header.correlationId: 77\n"));
    const auto again = openLast(chainOf({file.text()}));
    ASSERT_TRUE(again) << again.error().front().line();
    EXPECT_EQ(again->request.version, 4);
    EXPECT_EQ(again->request.target, "1");
    ValueDraft body = again->request.body->clone();
    EXPECT_EQ(std::get<DraftText>(field(body, "groupId")).bytes, "billing");
}

TEST(RequestWriting, BytesTakeThePlaceOfApiVersionAndBody) {
    RequestFile file = *RequestFile::parse("# kept\napi: Metadata\nversion: 1\nclient-id: me\nHeader.correlationId: 7\n"
                                           "expect: failure exists\n\n{}\n");
    ComposedRequest request;
    request.raw = ByteBuffer{0, 0, 0, 2, 0, 255};
    writeRequest(file, request, {}, definitions());
    EXPECT_THAT(file.text(), HasSubstr("raw: 0000000200ff\n"));
    EXPECT_THAT(file.text(), HasSubstr("# kept\n"));
    EXPECT_THAT(file.text(), HasSubstr("expect: failure exists\n"));
    EXPECT_THAT(file.text(), ::testing::Not(HasSubstr("version")));
    EXPECT_EQ(file.body(), "");
    const auto again = openLast(chainOf({file.text()}));
    ASSERT_TRUE(again) << again.error().front().line();
    EXPECT_EQ(again->request.raw, request.raw);
}

TEST(RequestWriting, WhatALineCannotSayIsToldAsLost) {
    const auto layout = definitions().request(12, 4);
    for (const char* id : {" me", "me\t", "m\ne", "null"}) {
        ComposedRequest request;
        request.apiKey = 12;
        request.version = 4;
        request.header = ValueDraft::fromDefaults(*definitions().spec("RequestHeader"));
        field(*request.header, "clientId") = DraftText{id};
        request.body = ValueDraft::fromDefaults((*layout)->spec);
        EXPECT_THAT(newRequestFile(request, definitions()).lost, ElementsAre("client-id")) << id;
    }
}

class RequestFileChanges : public ::testing::Test {
protected:
    RequestFileChanges() { std::filesystem::create_directories(folder); }
    ~RequestFileChanges() override { std::filesystem::remove_all(folder); }

    std::string at(const std::string& name) const { return (folder / name).string(); }
    static std::string textOf(const std::string& path) {
        std::ifstream file(path, std::ios::binary);
        return {std::istreambuf_iterator<char>(file), {}};
    }

    std::filesystem::path folder = temporaryPath("request-files");
    RequestFile request = *RequestFile::parse("api: Metadata\r\n");
};

TEST_F(RequestFileChanges, AFileIsReplacedAsAWhole) {
    ASSERT_TRUE(saveRequestFile(at("1.request"), request));
    EXPECT_EQ(textOf(at("1.request")), "api: Metadata\r\n");
    EXPECT_FALSE(std::filesystem::exists(at("1.request.part")));
    const auto nowhere = saveRequestFile(at("gone/1.request"), request);
    ASSERT_FALSE(nowhere);
    EXPECT_THAT(nowhere.error().text(), HasSubstr("gone/1.request"));
}

#ifndef _WIN32
TEST_F(RequestFileChanges, PermissionsAndLinksStay) {
    using std::filesystem::perms;
    ASSERT_TRUE(saveRequestFile(at("1.request"), request));
    std::filesystem::permissions(at("1.request"), perms::owner_read | perms::owner_write);
    std::filesystem::create_symlink("1.request", at("link.request"));
    ASSERT_TRUE(saveRequestFile(at("link.request"), *RequestFile::parse("api: Fetch\n")));
    EXPECT_TRUE(std::filesystem::is_symlink(at("link.request")));
    EXPECT_EQ(textOf(at("1.request")), "api: Fetch\n");
    EXPECT_EQ(std::filesystem::status(at("1.request")).permissions(), perms::owner_read | perms::owner_write);
}
#endif

TEST_F(RequestFileChanges, AnEditedRequestSeesEveryForeignChange) {
    ASSERT_TRUE(saveRequestFile(at("1.request"), *RequestFile::parse("# ours\napi: 12\n")));
    ComposedRequest said;
    said.apiKey = 12;
    said.version = 4;
    said.body = ValueDraft::fromDefaults((*definitions().request(12, 4))->spec);
    EditedRequest edited(at("1.request"), textOf(at("1.request")), said.clone(), {});
    EXPECT_TRUE(edited.isUnchanged());
    said.target = "controller";
    const auto lost = edited.save(edited.path(), said, edited.assertions(), definitions());
    ASSERT_TRUE(lost) << lost.error().text();
    EXPECT_TRUE(edited.isUnchanged()) << "what was saved is what is edited from then on";
    EXPECT_EQ(edited.text(), textOf(at("1.request")));
    EXPECT_THAT(edited.text(), HasSubstr("# ours\n"));
    std::ofstream(at("1.request"), std::ios::binary) << "\xff half of an edit";
    EXPECT_FALSE(edited.isUnchanged()) << "whatever it is, it is somebody's";
    std::filesystem::remove(at("1.request"));
    EXPECT_TRUE(edited.isUnchanged());
}

TEST_F(RequestFileChanges, MakingReplacingAndDeletingAreUndone) {
    using std::filesystem::perms;
    const std::string file = at("1.request");
    FileChange making(file);
    ASSERT_TRUE(saveRequestFile(file, request));
    ASSERT_TRUE(making.finish());
    EXPECT_FALSE(making.hasReplaced());
    std::filesystem::permissions(file, perms::owner_all | perms::group_read);
    FileChange replacing(file);
    ASSERT_TRUE(saveRequestFile(file, *RequestFile::parse("api: Fetch\n")));
    ASSERT_TRUE(replacing.finish());
    EXPECT_TRUE(replacing.hasReplaced());
    EXPECT_FALSE(making.undo()) << "it has changed on disk";
    FileChange deleting(file);
    ASSERT_TRUE(deleteRequestFile(file));
    ASSERT_TRUE(deleting.finish());
    ASSERT_TRUE(deleting.undo());
    EXPECT_EQ(textOf(file), "api: Fetch\n");
#ifndef _WIN32
    EXPECT_EQ(std::filesystem::status(file).permissions(), perms::owner_all | perms::group_read);
#endif
    ASSERT_TRUE(replacing.undo());
    EXPECT_EQ(textOf(file), "api: Metadata\r\n");
    ASSERT_TRUE(making.undo());
    EXPECT_FALSE(std::filesystem::exists(file));
}

TEST_F(RequestFileChanges, WhatIsNoChangeOrCannotComeBackIsNotUndone) {
    ASSERT_TRUE(saveRequestFile(at("1.request"), request));
    FileChange none(at("1.request"));
    EXPECT_FALSE(none.finish());
    EXPECT_FALSE(none.undo());
#ifndef _WIN32
    std::filesystem::create_symlink("1.request", at("link.request"));
    FileChange unlinking(at("link.request"));
    ASSERT_TRUE(deleteRequestFile(at("link.request")));
    EXPECT_FALSE(unlinking.finish()) << "a copy would stand where the link was";
#endif
}

TEST_F(RequestFileChanges, ANewNameReplacesNothing) {
    ASSERT_TRUE(saveRequestFile(at("1.request"), request));
    ASSERT_TRUE(saveRequestFile(at("2.request"), *RequestFile::parse("api: Fetch\n")));
    EXPECT_FALSE(renameRequestFile(at("1.request"), at("2.request")));
    EXPECT_EQ(textOf(at("2.request")), "api: Fetch\n");
    ASSERT_TRUE(renameRequestFile(at("1.request"), at("3.request")));
    EXPECT_TRUE(std::filesystem::exists(at("3.request")));
    ASSERT_TRUE(deleteRequestFile(at("3.request")));
    EXPECT_FALSE(deleteRequestFile(at("3.request")));
}

TEST_F(RequestFileChanges, NamesAreThoseThatCollectionsTake) {
    EXPECT_EQ(requestFileName("1-join").value_or(""), "1-join.request");
    EXPECT_EQ(requestFileName("1-join.request").value_or(""), "1-join.request");
    for (const char* name : {"", ".hidden", "a/b", ".request"}) {
        EXPECT_FALSE(requestFileName(name)) << name;
    }
}

TEST(RequestOpening, ADeliveryIsReadAndWritten) {
    const CollectedChain chain = chainOf({"api: Heartbeat\nversion: 4\npieces: 8 every 5ms\nnegotiation: no\n"});
    const auto opened = openLast(chain);
    ASSERT_TRUE(opened);
    EXPECT_EQ(opened->request.delivery, (Delivery{{8, std::chrono::milliseconds(5)}, true}));
    RequestFile file = newRequestFile(opened->request, definitions()).file;
    EXPECT_EQ(file.text(), chain.requests[0].content.text());
    ComposedRequest usual = opened->request.clone();
    usual.delivery = {};
    writeRequest(file, usual, {&opened->request, nullptr}, definitions());
    EXPECT_EQ(file.text(), "api: Heartbeat\nversion: 4\n");
}

}  // namespace
}  // namespace brokerscope
