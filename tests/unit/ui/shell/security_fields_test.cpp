#include "ui/shell/security_fields.h"

#include "core/security/client_config.h"
#include "core/workbench/connecting/config_import.h"

#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QTemporaryFile>

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(SecurityFields, ListWhatProvidersWillReadAndKeepTheReferences) {
    for (const char* login : {"sasl.mechanism=PLAIN\nsasl.jaas.config=${env:UNSET_LOGIN}",
                              "sasl.mechanism=${env:UNSET_LOGIN}\nsasl.username=u\nsasl.password=p"}) {
        const QByteArray text =
            QByteArray("security.protocol=SASL_SSL\nconfig.providers=env\nconfig.providers.env.class="
                       "org.apache.kafka.common.config.provider.EnvVarConfigProvider\n") +
            login;
        QTemporaryFile file;
        ASSERT_TRUE(file.open() && file.write(text) == text.size() && file.flush());
        for (const auto& imported :
             {importConfig({}, {.text = QString::fromUtf8(text)}), importConfig({}, {.path = file.fileName()})}) {
            QWidget page;
            auto* fields = new SecurityFields(*new QFormLayout(&page));
            fields->load(imported.value().profile);
            const auto* sources = page.findChild<QLabel*>(QStringLiteral("config.providers"));
            EXPECT_TRUE(sources->isVisibleTo(&page));
            EXPECT_TRUE(sources->text().startsWith(u"Reads the environment variable UNSET_LOGIN for sasl."));
            Profile stored;
            fields->store(stored);
            EXPECT_EQ(stored, imported->profile) << login;
            fields->load({});
            EXPECT_FALSE(sources->isVisibleTo(&page));
        }
    }
}

TEST(SecurityFields, StoreTheSchemaRegistryAndKeepItsPasswordsSecret) {
    QWidget page;
    auto* fields = new SecurityFields(*new QFormLayout(&page));
    const QString url = QStringLiteral("schema.registry.url");
    const QString login = QStringLiteral("basic.auth.user.info");
    page.findChild<QLineEdit*>(url)->setText(QStringLiteral("https://registry.invalid"));
    page.findChild<QLineEdit*>(login)->setText(QStringLiteral("me:made-up"));
    Profile profile;
    fields->store(profile);
    EXPECT_EQ(profile.clientConfig().value().text("schema.registry.url"), "https://registry.invalid");
    EXPECT_EQ(profile.properties.keys(), QStringList{url});
    EXPECT_EQ(profile.secretValues.value(login), u"me:made-up");

    page.findChild<QLineEdit*>(url)->setText(QStringLiteral("https://me:made-up@registry.invalid"));
    fields->store(profile);
    EXPECT_TRUE(profile.properties.isEmpty());
    EXPECT_EQ(profile.secrets, (QStringList{login, url}));
}

}  // namespace
}  // namespace brokerscope
