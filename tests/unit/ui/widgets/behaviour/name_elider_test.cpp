#include "ui/widgets/behaviour/name_elider.h"

#include <QFont>
#include <QSet>

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

QStringList productionTopicNames() {
    QStringList names{QStringLiteral("orders"), QStringLiteral("payments")};
    for (const char* team : {"billing", "booking", "payment", "payroll"}) {
        for (const char* subject : {"changes", "replies", "retries"}) {
            for (int version = 1; version <= 25; ++version) {
                names.append(QString::asprintf("prod.eu-west.%s.%s.events.v%d", team, subject, version));
            }
        }
    }
    return names;
}

TEST(NameElider, KeepsNamesDistinctAndWithinTheWidth) {
    const QStringList names = productionTopicNames();
    const NameElider elider(names);
    const QFontMetrics metrics{QFont()};
    for (const int percent : {55, 70, 90}) {
        const int width = metrics.horizontalAdvance(names.last()) * percent / 100;
        QSet<QString> shown;
        for (const QString& name : names) {
            EXPECT_LE(metrics.horizontalAdvance(*shown.insert(elider.elided(name, metrics, width))), width);
        }
        EXPECT_EQ(shown.size(), names.size()) << percent;
    }
}

TEST(NameElider, LeavesOutSharedWordsFirst) {
    const QFontMetrics metrics{QFont()};
    const QString expected = QStringLiteral("prod…billing.changes.events.v7");
    EXPECT_EQ(NameElider(productionTopicNames())
                  .elided(QStringLiteral("prod.eu-west.billing.changes.events.v7"), metrics,
                          metrics.horizontalAdvance(expected)),
              expected);
}

TEST(NameElider, ShortensOnlyTheNamesOfALine) {
    const QFontMetrics metrics{QFont()};
    const QString line =
        QStringLiteral("prod.eu-west.billing.changes.events.v7 needs group.consumer.min.heartbeat.interval.ms");
    const QString shown =
        NameElider(productionTopicNames()).elidedLine(line, metrics, metrics.horizontalAdvance(line) - 20);
    EXPECT_THAT(shown.toStdString(), ::testing::ContainsRegex("….*v7 needs group.consumer.min.heartbeat.interval.ms$"));
}

TEST(NameElider, EscapesControlCharacters) {
    const QString name = QChar(0x202e) + QStringLiteral("evil\n");
    EXPECT_EQ(NameElider({name}).elided(name, QFontMetrics(QFont()), 1000).toStdString(), R"(\u202eevil\x0a)");
}

}  // namespace
}  // namespace brokerscope
