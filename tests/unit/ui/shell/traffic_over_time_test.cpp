#include "tests/support/open_source.h"
#include "ui/pages/topics/topic_rows_view.h"
#include "ui/pages/topics/topics_page.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/pages/traffic/traffic_sources.h"
#include "ui/pages/traffic/traffic_tools.h"
#include <QFile>
#include <QTemporaryDir>
#include <gmock/gmock.h>
#include <sys/stat.h>

namespace brokerscope {
namespace {

class TrafficOverTime : public ::testing::Test {
protected:
    TrafficOverTime() {
        m_window.resize(1366, 768);
        m_window.show();
        m_traffic.tools().showsChart().setChecked(false);
        m_traffic.tools().showsChart().trigger();  // a window of this height starts without it
    }

    static bool holdsSoon(const std::function<bool()>& condition) { return QTest::qWaitFor(condition, 60'000); }
    int rows() const { return m_traffic.model().rowCount(); }

    void openRecording() {
        openSource(m_window, {QStringLiteral(BROKERSCOPE_SOURCE_DIR "/tests/proxy/delivery/sequence-reused.bsrec.xz")},
                   Page::Traffic);
        ASSERT_TRUE(holdsSoon([this] {
            return !m_traffic.sources().isReading() && m_traffic.model().waitingCount() == 0 && m_chart.isCurrent();
        }));
    }

    // Writes a capture in two halves, and leaves the file open.
    void expectFollowed(QFile& file) {
        QFile capture(QStringLiteral(BROKERSCOPE_SOURCE_DIR "/tests/kafka/data/groups/classic-range.pcap"));
        ASSERT_TRUE(capture.open(QIODevice::ReadOnly));
        const bool isPipe = file.exists();
        if (isPipe) {
            m_window.openFiles({file.fileName()});
        }
        ASSERT_TRUE(file.open(QIODevice::WriteOnly | QIODevice::Unbuffered));
        file.write(capture.read(capture.size() / 2));
        if (!isPipe) {
            m_window.openFiles({file.fileName()});
        }
        ASSERT_TRUE(holdsSoon([this] { return rows() > 0 && !m_traffic.sources().isReading(); }));
        const int before = rows();
        file.write(capture.readAll());
        EXPECT_TRUE(holdsSoon([&] {
            return rows() > before &&
                   std::ranges::count(m_traffic.findings().findings(), "SESSION_TIMEOUT", &Finding::code) == 1;
        }));
        EXPECT_FALSE(m_traffic.sources().feed()->snapshot().isFinished);
    }

    QTemporaryDir m_folder;
    MainWindow m_window{nullptr, WindowSettings{}};
    TrafficPage& m_traffic = m_window.traffic();
    TrafficChart& m_chart = *m_traffic.findChild<TrafficChart*>();
};

TEST_F(TrafficOverTime, ARangeNarrowsTheListButNotTheChart) {
    openRecording();
    const int all = rows();
    TimeChart& plot = m_chart.plot();
    QTest::mousePress(&plot, Qt::LeftButton, {}, plot.rect().center());
    QTest::mouseRelease(&plot, Qt::LeftButton, {}, {plot.width() - 1, 1});
    EXPECT_THAT(rows(), ::testing::AllOf(::testing::Gt(0), ::testing::Lt(all)));
    for (int grouping = 0; grouping < m_chart.grouping().count(); ++grouping) {
        m_chart.grouping().setCurrentIndex(grouping);
        ASSERT_TRUE(holdsSoon([this] { return m_chart.isCurrent(); }));
        QList<double> rates = plot.periods().errors;
        for (const TimeChart::Series& series : plot.periods().series) {
            rates += series.values;
        }
        EXPECT_EQ(qRound(std::reduce(rates.begin(), rates.end()) * static_cast<double>(plot.periods().stepMs) / 1000),
                  all);
    }
    m_chart.rangeButton().click();
    EXPECT_TRUE(holdsSoon([&] { return rows() == all; }));
    m_traffic.tools().showsChart().trigger();
    EXPECT_FALSE(MainWindow(nullptr, m_window.settings()).traffic().tools().showsChart().isChecked());
}

TEST_F(TrafficOverTime, ALostRecordLeadsToItsExchanges) {
    openRecording();
    QTableView& table = m_traffic.findChild<DeliveryPanel*>()->table();
    const QModelIndex lost = table.model()->index(0, DeliveryPanel::Lost);
    EXPECT_EQ(lost.data().toInt(), 1);
    Q_EMIT table.activated(lost);
    ASSERT_TRUE(holdsSoon([this] { return rows() == 2; }));
    EXPECT_THAT(m_traffic.model().index(1, TrafficModel::SummaryColumn).data().toString().toStdString(),
                ::testing::HasSubstr("lost: the sequence of frame 7"));
}

TEST_F(TrafficOverTime, DeliveryCountsTheBatchesOfTheTimeRange) {
    constexpr qint64 kSecondBatchMs = 1'798'885'236'991;
    constexpr qint64 kFourthBatchMs = 1'798'885'237'063;
    openSource(m_window, {QStringLiteral(BROKERSCOPE_SOURCE_DIR "/tests/faults/data/damaged/truncated.pcap")},
               Page::Traffic);
    ASSERT_TRUE(holdsSoon([this] { return !m_traffic.sources().isReading() && m_chart.isCurrent() && rows() > 0; }));
    auto& tabs = *m_traffic.findChild<TrafficTabs*>();
    tabs.selector().setCurrentIndex(TrafficTabs::DeliveryTab);
    ASSERT_TRUE(tabs.delivery().isVisible());
    const auto shows = [&tabs](std::uint64_t acknowledged, std::uint64_t lost) {
        return holdsSoon([&] {
            const DeliveryRow* row = tabs.delivery().rowAt(0);
            return row != nullptr && row->acknowledged == acknowledged && row->lost.proven == lost;
        });
    };
    EXPECT_TRUE(shows(40, 15));
    m_traffic.model().setTimeRange(std::pair(kSecondBatchMs, kFourthBatchMs));
    ASSERT_TRUE(shows(10, 10)) << tabs.delivery().table().model()->index(0, DeliveryPanel::Acknowledged).data().toInt();
    EXPECT_EQ(exchangeNumber(*tabs.delivery().rowAt(0)->lost.exchanges.begin()), 24U);
    m_traffic.model().setTimeRange({});
    EXPECT_TRUE(shows(40, 15));
}

TEST_F(TrafficOverTime, AGrowingCaptureIsFollowed) {
    QFile file(m_folder.filePath(QStringLiteral("growing.pcap")));
    expectFollowed(file);
}

#ifdef Q_OS_UNIX
TEST_F(TrafficOverTime, APipeIsFollowedToItsEnd) {
    QFile pipe(m_folder.filePath(QStringLiteral("pipe")));
    ASSERT_EQ(::mkfifo(qPrintable(pipe.fileName()), S_IRWXU), 0);
    expectFollowed(pipe);
    pipe.close();
    EXPECT_TRUE(holdsSoon([this] { return m_traffic.sources().feed()->snapshot().isFinished; }));
}

TEST_F(TrafficOverTime, TopicsReadsAPipeAgainOnReturn) {
    constexpr qint64 kBytesBeforeRecords = 600;
    QFile capture(QStringLiteral(BROKERSCOPE_SOURCE_DIR "/tests/unit/core/capture/kcat.pcap"));
    ASSERT_TRUE(capture.open(QIODevice::ReadOnly));
    QFile pipe(m_folder.filePath(QStringLiteral("pipe")));
    ASSERT_EQ(::mkfifo(qPrintable(pipe.fileName()), S_IRWXU), 0);
    m_window.workspace().open({pipe.fileName()}, Page::Topics);
    ASSERT_TRUE(pipe.open(QIODevice::WriteOnly | QIODevice::Unbuffered));
    pipe.write(capture.read(kBytesBeforeRecords));
    TopicsPage& topics = m_window.topics();
    ASSERT_TRUE(holdsSoon([&] { return topics.messages().cause().contains(u"no records"); }));

    m_window.workspace().go({Page::Traffic});
    pipe.write(capture.readAll());
    pipe.close();
    ASSERT_TRUE(holdsSoon([this] { return m_traffic.sources().feed()->snapshot().isFinished; }));
    m_window.workspace().go({Page::Topics});
    EXPECT_TRUE(holdsSoon([&] { return topics.rows().model().rowCount() > 0; }));
}
#endif

}  // namespace
}  // namespace brokerscope
