#include "core/workbench/client_settings.h"

#include "core/workbench/connecting/config_import.h"

#include <QFile>
#include <QTemporaryDir>

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

TEST(BootstrapServers, TakePrefixesBlanksAndNoPort) {
    EXPECT_THAT(parseBootstrapServers("SASL_SSL://a:1, b kafka://[::1]").value(),
                ::testing::ElementsAre(Endpoint{"a", 1}, Endpoint{"b", 9092}, Endpoint{"::1", 9092}));
    for (const char* text : {"", " , ", "a:0", "a:", "9092", "::1"}) {
        EXPECT_FALSE(parseBootstrapServers(text)) << text;
    }
}

TEST(ProfileImport, PastedSecretsStayOutOfTheFile) {
    Profile profile;
    profile.name = profile.id = QStringLiteral("p");
    profile =
        importConfig(profile,
                     {.text = QStringLiteral("bootstrap.servers=k:1\nsecurity.protocol=SASL_SSL\nsasl.mechanism=PLAIN\n"
                                             "sasl.jaas.config=M required username=\"u\" password=\"hunter2\";")})
            .value()
            .profile;
    EXPECT_EQ(securityOf(profile.clusterSettings().value()).sasl->password, "hunter2");
    const QTemporaryDir folder;
    QFile file(folder.filePath(QStringLiteral("profiles.json")));
    ASSERT_TRUE(saveProfiles(file.fileName(), {profile}) && file.open(QIODevice::ReadOnly));
    EXPECT_FALSE(file.readAll().contains("hunter2"));
    EXPECT_EQ(profile.secrets, QStringList{QStringLiteral("sasl.password")});
    profile.secretValues.clear();
    EXPECT_EQ(loadProfiles(file.fileName()), QList<Profile>{profile});
}

TEST(ProfileImport, NamesWhatProvidersWillReadAndStoresOnlyReferences) {
    const QTemporaryDir folder;
    QFile values(folder.filePath(QStringLiteral("values")));
    const QString text =
        QStringLiteral(
            "config.providers=f\nconfig.providers.f.class=org.apache.kafka.common.config.provider.FileConfigProvider\n"
            "bootstrap.servers=${f:%1:host}\nsecurity.protocol=SASL_SSL\nsasl.mechanism=PLAIN\n"
            "sasl.username=${f:%1:user}\nsasl.password=${f:%1:password}\n")
            .arg(values.fileName());
    // The file does not exist yet, so reading it would fail.
    const ImportedProfile imported = importConfig({}, {.text = text}).value();
    EXPECT_THAT(imported.warnings,
                ::testing::Contains(
                    QStringLiteral("This profile will read the file %1 for sasl.password").arg(values.fileName())));
    EXPECT_FALSE(importConfig({}, {.text = text + QStringLiteral("ssl.crl.location=x")}));
    ASSERT_TRUE(values.open(QIODevice::WriteOnly));
    values.write("host=k:1\nuser=carol\npassword=hunter2");
    values.close();
    EXPECT_EQ(importConfig({}, {.text = text}).value().profile, imported.profile);
    const ClusterSettings settings = imported.profile.clusterSettings().value();
    EXPECT_THAT(settings.bootstrap, ::testing::ElementsAre(Endpoint{"k", 1}));
    EXPECT_EQ(securityOf(settings).sasl->password, "hunter2");
}

}  // namespace
}  // namespace brokerscope
