#include "ui/shell/security_fields.h"

#include "core/workbench/connecting/profile_import.h"

#include <QFormLayout>
#include <QLabel>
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
             {importConfigText({}, QString::fromUtf8(text)), importConfigFile({}, file.fileName())}) {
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

}  // namespace
}  // namespace brokerscope
