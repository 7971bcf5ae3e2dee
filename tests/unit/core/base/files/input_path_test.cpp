#include "core/base/files/input_path.h"

#include "core/base/files/output_file.h"
#include "tests/support/temporary_path.h"

#include <archive.h>
#include <archive_entry.h>
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <map>

namespace brokerscope {
namespace {

using ::testing::HasSubstr;
using Files = std::map<std::string, ByteBuffer>;

ByteBuffer packed(const Files& files, const char* format, const char* filter = nullptr) {
    ByteBuffer bytes(4'000'000);
    std::size_t used = 0;
    archive* writer = archive_write_new();
    archive_write_set_format_by_name(writer, format);
    if (filter != nullptr) {
        archive_write_add_filter_by_name(writer, filter);
    }
    archive_write_set_bytes_in_last_block(writer, 1);
    archive_write_open_memory(writer, bytes.data(), bytes.size(), &used);
    for (const auto& [name, content] : files) {
        archive_entry* entry = archive_entry_new();
        archive_entry_set_pathname(entry, name.c_str());
        archive_entry_set_filetype(entry, AE_IFREG);
        archive_entry_set_size(entry, static_cast<la_int64_t>(content.size()));
        archive_write_header(writer, entry);
        archive_write_data(writer, content.data(), content.size());
        archive_entry_free(entry);
    }
    EXPECT_EQ(archive_write_free(writer), ARCHIVE_OK);
    bytes.resize(used);
    return bytes;
}

NamedInput named(ByteBuffer bytes) {
    return {"input", std::make_shared<MemoryByteSource>(std::move(bytes))};
}

ByteBuffer contentAt(const std::string& path) {
    const auto bytes = openInput(path, {}).and_then([](const auto& file) { return file->bytes(0, UINT64_MAX); });
    EXPECT_TRUE(bytes) << bytes.error().text();
    return bytes.value_or(ByteBuffer());
}

// Runs of zeros and of random bytes, so that holes begin and end anywhere.
ByteBuffer randomContent(std::mt19937& random) {
    ByteBuffer bytes{0};  // libarchive 3.6 cannot write empty compressed data
    for (auto runs = random() % 6; runs > 0; --runs) {
        const bool isZero = random() % 2 == 0;
        std::generate_n(std::back_inserter(bytes), random() % 20'000, [&] { return isZero ? 0 : random(); });
    }
    return bytes;
}

TEST(InputPath, RandomFilesComeBackFromEveryFormat) {
    std::mt19937 random(23);  // NOLINT(cert-msc32-c,cert-msc51-cpp): repeatable
    for (const char* filter : {"gzip", "zstd", "lz4", "xz", "bzip2"}) {
        for (int round = 0; round < 4; ++round) {
            SCOPED_TRACE(fmt::format("{} {}", filter, round));
            const Files files{{"a", randomContent(random)}, {"b/c", randomContent(random)}};
            const NamedInput plain = named(packed({{"data", files.at("a")}}, "raw", filter));
            EXPECT_EQ(contentAt(plain.path()), files.at("a"));
            const NamedInput nested = named(packed({{"x/in.tar", packed(files, "pax", filter)}}, "zip"));
            for (const auto& [name, content] : files) {
                EXPECT_EQ(contentAt(nested.path() + "/x/in.tar/" + name), content);
            }
        }
    }
}

TEST(InputPath, AnArchiveIsAFolder) {
    const NamedInput input =
        named(packed({{"a", {1}}, {"b/c", {2}}, {"b/d/e", {3}}, {"b0", {}}, {"b/._c", {4}}}, "zip"));
    const auto folder = listInput(input.path() + "/b/", {});
    ASSERT_TRUE(folder);
    ASSERT_EQ(folder->files.size(), 1U);
    EXPECT_EQ(folder->files[0].path, "input/b/c");
    EXPECT_EQ(folder->folders, std::vector<std::string>{"input/b/d"});
    EXPECT_EQ(contentAt("input/b/d"), ByteBuffer{3}) << "its only file";
    EXPECT_THAT(openInput("input", {}).error().text(),
                HasSubstr("it contains 4 files; name one, such as " + (std::filesystem::path("input") / "a").string()));
    EXPECT_THAT(openInput("input/z", {}).error().text(), HasSubstr("no such file in the archive"));
}

TEST(InputPath, NamesOutsideAsciiAreKept) {
    const Files files{{"폴더/캡처", {1}}, {"폴더/café", {2}}};
    ByteBuffer flaggedZip = packed(files, "zip");
    flaggedZip[7] |= 0x08U;  // the first entry says that its name is UTF-8
    const std::filesystem::path path = temporaryPath("보관.bin");
    EXPECT_TRUE(path.u8string().ends_with(u8"보관.bin"));
    for (const ByteBuffer& bytes : {packed(files, "zip"), packed(files, "ustar"), flaggedZip}) {
        ASSERT_TRUE(saveFile(path.string(), bytes));
        const NamedInput input = named(bytes);
        for (const auto& [name, content] : files) {
            EXPECT_EQ(contentAt(input.path() + "/" + name), content);
        }
    }
    EXPECT_EQ(contentAt(path.string() + "/폴더/캡처"), ByteBuffer{1});
    EXPECT_TRUE(std::filesystem::remove(path));
}

TEST(InputPath, AChangedFileIsUnpackedAgain) {
    const std::string path = temporaryPath("changed.gz").string();
    for (const ByteBuffer& content : {ByteBuffer{1}, ByteBuffer{1, 2, 3}}) {
        ASSERT_TRUE(saveFile(path, packed({{"data", content}}, "raw", "gzip")));
        EXPECT_EQ(contentAt(path), content);
    }
    std::filesystem::remove(path);
}

TEST(InputPath, NeitherACancelNorALimitSticks) {
    const NamedInput input = named(packed({{"data", ByteBuffer(100, 7)}}, "raw", "zstd"));
    CancelToken cancel;
    cancel.cancel();
    EXPECT_EQ(openInput(input.path(), {}, cancel).error().id, MessageId::Cancelled);
    EXPECT_EQ(contentAt(input.path()).size(), 100U);
    Limits limits;
    limits.archiveSize = 99;
    EXPECT_THAT(openInput(input.path(), limits).error().text(), HasSubstr("archiveSize"));
    limits.archiveSize = 100;
    EXPECT_TRUE(openInput(input.path(), limits));
    EXPECT_TRUE(reopenInput(input.path()));
}

}  // namespace
}  // namespace brokerscope
