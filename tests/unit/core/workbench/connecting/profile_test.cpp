#include "core/workbench/connecting/profile.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTemporaryDir>

#include <fstream>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

class ProfilesFile : public ::testing::Test {
protected:
    QString path() const { return m_folder.filePath(QStringLiteral("profiles.json")); }

    Result<QList<Profile>> load(const std::string& text) const {
        std::ofstream(path().toStdString()) << text;
        return loadProfiles(path());
    }

    std::string errorOf(const std::string& text) const {
        const auto profiles = load(text);
        return profiles ? "no error" : profiles.error().text();
    }

private:
    QTemporaryDir m_folder;
};

TEST_F(ProfilesFile, IsSavedWithItsVersionAndUnknownKeys) {
    const auto profiles = load(R"({"profiles":[{"name":"p","later":{"list":[9007199254740993,null]},"empty":null}]})");
    ASSERT_TRUE(profiles);
    ASSERT_TRUE(saveProfiles(path(), *profiles));
    QFile file(path());
    ASSERT_TRUE(file.open(QIODevice::ReadOnly));
    const QJsonDocument saved = QJsonDocument::fromJson(file.readAll());
    EXPECT_EQ(saved[u"version"].toInt(), 1);
    EXPECT_EQ(saved[u"profiles"][0][u"later"][u"list"][0].toInteger(), 9007199254740993);
    EXPECT_TRUE(saved[u"profiles"][0][u"empty"].isNull());
    EXPECT_EQ(loadProfiles(path()), profiles);
}

TEST_F(ProfilesFile, ReadsNumbersAndFlagsAsTheTextOfAProperty) {
    const auto profiles = load(R"({"version":1.0,"profiles":[{"name":"Zürich","colour":2.0,"properties":
        {"request.timeout.ms":3e4,"retries":5,"backoff":0.25,"enable.idempotence":true,"client.rack":null}}]})");
    ASSERT_TRUE(profiles) << profiles.error().text();
    EXPECT_EQ(profiles->front().name, QStringLiteral("Zürich"));
    EXPECT_EQ(profiles->front().colour, 2);
    EXPECT_EQ(profiles->front().properties.values().join(u'|').toStdString(), "0.25||true|30000|5");
}

TEST_F(ProfilesFile, AnyOtherJsonGetsAMessage) {
    for (const char* text : {"[]", "null", "1", R"({"profiles":{}})"}) {
        EXPECT_THAT(errorOf(text), ::testing::HasSubstr("profiles is not an array")) << text;
    }
    EXPECT_THAT(errorOf(R"({"profiles":[["name"]]})"), ::testing::HasSubstr("needs a unique"));
    EXPECT_THAT(errorOf(R"({"profiles":[{"name":"p","properties":[]}]})"), ::testing::HasSubstr("wrong type"));
}

TEST_F(ProfilesFile, KeepsItsCommentsWhenOneValueIsSaved) {
    ASSERT_TRUE(load(R"({"profiles":[{"name":"a","readOnly":false}, /* note */ {"name":"b"},{"name":"c"}]})"));
    for (const char* id : {"a", "b"}) {
        ASSERT_TRUE(saveProfileValue(path(), QLatin1String(id), QStringLiteral("readOnly"), true));
    }
    EXPECT_FALSE(saveProfileValue(path(), QStringLiteral("removed"), QStringLiteral("readOnly"), true));
    QFile file(path());
    ASSERT_TRUE(file.open(QIODevice::ReadOnly));
    EXPECT_EQ(file.readAll().toStdString(),
              R"({"profiles":[{"name":"a","readOnly":true}, /* note */ {"readOnly":true,"name":"b"},{"name":"c"}]})");
}

TEST_F(ProfilesFile, AMisspelledTunnelIsNotBypassed) {
    const auto profiles = load(R"({"profiles":[{"name":"p","bootstrap":"k:1","socks5Proxy":"h:1"}]})");
    EXPECT_THAT(profiles.value().front().clusterSettings().error().text(), ::testing::HasSubstr("Spell it \"socks5\""));
}

TEST_F(ProfilesFile, AnUnknownKeyIsAWarningOfItsProfileAlone) {
    const auto profiles = load(R"({"version":1,"profiles":[{"name":"p","proxy":"x"},{"name":"q"}]})");
    ASSERT_TRUE(profiles);
    const auto warnings = profiles->at(0).warnings();
    ASSERT_EQ(warnings.size(), 1U);
    EXPECT_EQ(warnings[0].severity, Severity::Warning);
    EXPECT_EQ(warnings[0].code(), "PROFILE_KEY_UNKNOWN");
    EXPECT_EQ(messageIdOf("PROFILE_KEY_UNKNOWN"), warnings[0].id);
    EXPECT_THAT(warnings[0].arguments, ::testing::ElementsAre("p", "proxy"));
    EXPECT_TRUE(profiles->at(1).warnings().empty());
}

TEST_F(ProfilesFile, AnotherVersionIsRefused) {
    EXPECT_THAT(errorOf(R"({"version":2,"profiles":{}})"), ::testing::HasSubstr("column 12: version 2 is newer"));
    for (const std::string version : {"0", "\"1\"", "1.5", "null"}) {
        EXPECT_THAT(errorOf(R"({"profiles":[],"version":)" + version + "}"),
                    ::testing::HasSubstr("version is invalid"));
    }
}

TEST_F(ProfilesFile, AnotherSpellingOfReadOnlyIsRefused) {
    for (const std::string key : {"readonly", "read_only", "Read-Only", "readOnyl", "isReadOnly"}) {
        EXPECT_THAT(errorOf(R"({"profiles":[{"name":"p",")" + key + R"(":true}]})"),
                    ::testing::HasSubstr(key + " must be spelled \"readOnly\""));
    }
}

}  // namespace
}  // namespace brokerscope
