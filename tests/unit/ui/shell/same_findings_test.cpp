// Every stored scenario has the same findings in bscope, Groups, Traffic and the HTML reports, with and without an
// unrelated log, and their links select what they cite.
#include "core/capture/capture_files.h"
#include "core/groups/events/event_evidence.h"
#include "core/text/formats/xml_text.h"
#include "tests/support/open_source.h"
#include "ui/inspector/field_tree.h"
#include "ui/inspector/inspector.h"
#include "ui/models/base/roles.h"
#include "ui/pages/groups/details/group_details.h"
#include "ui/pages/groups/details/group_tables.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/groups/overview/event_table.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/pages/traffic/traffic_sources.h"
#include "ui/parts/finding_links.h"
#include "ui/parts/findings_panel.h"
#include "ui/widgets/title_bar.h"

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QRegularExpression>
#include <QTableView>
#include <QTemporaryDir>

#include <gmock/gmock.h>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

using FindingList = std::vector<nlohmann::json>;
using CodesAndAdvice = std::vector<std::pair<std::string, std::string>>;

const QString kUnrelatedLog = QStringLiteral(BROKERSCOPE_SOURCE_DIR "/resources/samples/broker.log");

// QTest::qWaitFor() sleeps for 10 ms at a time, which thousands of waits add up.
bool becomesTrue(const std::function<bool()>& condition) {
    const QDeadlineTimer deadline(std::chrono::minutes(1));
    while (!condition() && !deadline.hasExpired()) {
        QTest::qWait(1);
    }
    return condition();
}

QStringList storedScenarios() {
    QStringList paths;
    for (const char* folder : {"/tests/proxy/scenarios", "/tests/proxy/recordings"}) {
        const QDir dir(QStringLiteral(BROKERSCOPE_SOURCE_DIR) + QLatin1String(folder));
        for (const QString& name : dir.entryList({QStringLiteral("*.bsrec*"), QStringLiteral("*.pcap*")})) {
            paths.append(dir.filePath(name));
        }
    }
    return paths;
}

CodesAndAdvice codesAndAdviceOf(const FindingList& findings) {
    CodesAndAdvice all;
    for (const nlohmann::json& finding : findings) {
        all.emplace_back(finding.at("code"), escapedXml(finding.at("advice").get<std::string>()));
    }
    return all;
}

CodesAndAdvice codesAndAdviceInPage(const QString& path) {
    static const QRegularExpression kFinding(
        QStringLiteral(R"re(data-code="(\w+)".*?class="advice">(.*?)(?: Next: <|</p>))re"),
        QRegularExpression::DotMatchesEverythingOption);
    QFile file(path);
    EXPECT_TRUE(file.open(QIODevice::ReadOnly));
    CodesAndAdvice all;
    for (const QRegularExpressionMatch& match : kFinding.globalMatch(QString::fromUtf8(file.readAll()))) {
        all.emplace_back(match.captured(1).toStdString(), match.captured(2).toStdString());
    }
    return all;
}

class SameFindings : public ::testing::Test {
protected:
    void SetUp() override { m_window.show(); }

    FindingList runBscope(const QStringList& paths) {
        QProcess bscope;
        bscope.start(
            QStringLiteral(BROKERSCOPE_BSCOPE),
            QStringList{QStringLiteral("findings"), QStringLiteral("--format=json"), QStringLiteral("--html"), m_page} +
                paths);
        EXPECT_TRUE(bscope.waitForFinished(-1));
        FindingList findings;
        while (bscope.canReadLine()) {
            findings.push_back(nlohmann::json::parse(bscope.readLine().toStdString()));
        }
        EXPECT_EQ(codesAndAdviceInPage(m_page), codesAndAdviceOf(findings));
        return findings;
    }

    void expectSame(const std::vector<Finding>& shown, const FindingList& printed) {
        ASSERT_EQ(shown.size(), printed.size());
        for (std::size_t i = 0; i < shown.size(); ++i) {
            const Finding& finding = shown[i];
            nlohmann::json same = printed[i];
            same.update({{"code", finding.code},
                         {"title", finding.title},
                         {"message", finding.message},
                         {"advice", finding.advice},
                         {"count", finding.count},
                         {"effects", finding.effects},
                         {"severity", severityName(finding.severity)}});
            same["fields"].clear();
            for (const Citation& cited : finding.citations) {
                if (!cited.field.empty()) {
                    same["fields"].push_back({{"frame", exchangeNumber(cited.place.exchange)}, {"path", cited.field}});
                }
            }
            EXPECT_EQ(same, printed[i]);
        }
    }

    static void expectSelectedField(Inspector& inspector, const Citation& cited) {
        const QString field = QString::fromStdString(cited.field);
        const QString path = field.startsWith(u"header.") ? field : field.section(u'.', 1);
        const auto selected = [&inspector] { return inspector.fieldTree().currentIndex().data(PathRole).toString(); };
        ASSERT_TRUE(becomesTrue([&inspector] { return inspector.tree() != nullptr; }));
        EXPECT_TRUE(path.isEmpty() || selected() == path) << cited.field << ", but " << selected().toStdString();
    }

    void expectInTraffic(const Citation& cited) {
        ASSERT_EQ(m_window.page(), Page::Traffic);
        ASSERT_TRUE(becomesTrue([&] {
            const auto row = m_traffic.model().exchange(m_traffic.table().currentIndex());
            return row != nullptr && row->id == storedExchangeId(cited.place.exchange);
        })) << "the row of the evidence is listed and selected";
        EXPECT_EQ(m_traffic.table().currentIndex().siblingAtColumn(TrafficModel::FrameColumn).data().toULongLong(),
                  exchangeNumber(cited.place.exchange));
        expectSelectedField(m_traffic.exchange().inspector(), cited);
    }

    void checkTraffic(const FindingList& printed, bool followsLinks) {
        FindingsPanel& panel = m_traffic.findings();
        expectSame(panel.findings(), printed);
        for (int row = 0; followsLinks && row < std::ssize(panel.findings()); ++row) {
            panel.findChild<QTableView*>()->selectRow(row);
            const Finding finding = panel.selected();
            SCOPED_TRACE(finding.code);
            // Bytes after an invalid frame size belong to no exchange.
            if (finding.code == "MALFORMED_FRAME" && finding.cause == "stream") {
                continue;
            }
            ASSERT_NE(mainCitation(finding), nullptr);
            EXPECT_TRUE(finding.code == "MALFORMED_FRAME" || !mainCitation(finding)->field.empty());
            for (const Citation& cited : finding.citations) {
                Q_EMIT panel.evidenceChosen(cited);
                expectInTraffic(cited);
            }
            Q_EMIT panel.links().clicked(FindingLinks::Link::Evidence);
            expectInTraffic(*mainCitation(finding));
        }
    }

    void checkLinksOfGroup() {
        const ConcludedEvents events = m_groups.details().events().allEvents();
        for (const InvestigationEvent& event : events) {
            if (event.findings.empty()) {
                continue;
            }
            m_groups.groupEvents().select(event);
            const Finding finding = m_groups.details().finding();
            const Citation& cited = *mainCitation(finding);
            SCOPED_TRACE(finding.code);
            Inspector& inspector = m_groups.tables().inspector();
            m_groups.evidence().show({}, nullptr);
            Q_EMIT m_groups.details().links().clicked(FindingLinks::Link::Evidence);
            expectSelectedField(inspector, cited);
            EXPECT_THAT(inspector.titleBar().heading().toStdString(),
                        ::testing::EndsWith("exchange " + std::to_string(exchangeNumber(cited.place.exchange))));
            Q_EMIT m_groups.details().links().clicked(FindingLinks::Link::Traffic);
            expectInTraffic(cited);
            m_window.showPage(Page::Groups);
        }
    }

    bool isInAnEvent(const Finding& finding) {
        const auto isIt = [&finding](const SharedFinding& one) { return *one == finding; };
        const auto hasIt = [&isIt](const InvestigationEvent& event) {
            return std::ranges::any_of(event.findings, isIt);
        };
        return std::ranges::any_of(m_groups.details().events().allEvents(), hasIt);
    }

    void checkGroups(const FindingList& printed, bool followsLinks) {
        m_window.showPage(Page::Groups);
        for (const GroupListing& listing : *m_groups.feed()->snapshot().groups) {
            SCOPED_TRACE(listing.group);
            FindingList ofGroup;
            std::ranges::copy_if(printed, std::back_inserter(ofGroup), [&listing](const nlohmann::json& one) {
                const auto affected = one.at("affectedGroups").get<std::set<std::string>>();
                return one.at("subject").at("group") == listing.group || affected.contains(listing.group);
            });
            std::ranges::stable_partition(ofGroup, [](const nlohmann::json& one) {
                return !one.at("subject").at("group").is_null() && one.at("severity") != "note";
            });
            m_groups.chooseGroup(QString::fromStdString(listing.group));
            const std::vector<Finding> known = m_groups.feed()->snapshot().findingsOf(listing.group);
            for (const Finding& finding : known) {
                EXPECT_TRUE(!finding.subject.group || isInAnEvent(finding)) << finding.code;
            }
            expectSame(known, ofGroup);
            if (followsLinks && !ofGroup.empty()) {
                ASSERT_TRUE(m_groups.saveAs(TimelineBar::Export::Html, m_page));
                EXPECT_EQ(codesAndAdviceInPage(m_page), codesAndAdviceOf(ofGroup));
                checkLinksOfGroup();
            }
        }
    }

    void checkWindow(const QStringList& paths, const FindingList& printed, bool followsLinks) {
        m_window.workspace().open(paths, Page::Traffic);
        ASSERT_TRUE(
            becomesTrue([this] { return !m_window.workspace().isOpening() && !m_traffic.sources().isReading(); }));
        checkTraffic(printed, followsLinks);
        checkGroups(printed, followsLinks);
        m_window.workspace().close(m_window.workspace().source().id);
    }

    QTemporaryDir m_folder;
    QString m_page = m_folder.filePath(QStringLiteral("report.html"));
    MainWindow m_window{nullptr, WindowSettings{}};
    GroupsPage& m_groups = m_window.groups();
    TrafficPage& m_traffic = m_window.traffic();
};

TEST_F(SameFindings, InEveryViewOfEveryScenario) {
    // Otherwise the window opens only the first scenario of each finding code.
    const bool isExhaustive = qEnvironmentVariableIsSet("BROKERSCOPE_EXHAUSTIVE");
    std::set<std::string> codes;
    std::set<std::string> codesOfReadings;
    for (const QString& path : storedScenarios()) {
        SCOPED_TRACE(path.toStdString());
        const FindingList printed = runBscope({path});
        // The log continues the group "shipping" of these, which ends some of its findings.
        if (path.contains(u"/scenarios/lag-min-isr-") || path.contains(u"/scenarios/scene-all-killed") ||
            path.contains(u"/scenarios/scene-election-under-load")) {
            checkWindow({path}, printed, false);
            continue;
        }
        // These two kinds are readings of a cluster, so their findings cite no client's exchange.
        const bool citesExchanges = !path.contains(u"/scenarios/scene-") && !path.contains(u"/scenarios/lag-");
        std::set<std::string>& seen = citesExchanges ? codes : codesOfReadings;
        const std::size_t known = seen.size();
        for (const nlohmann::json& finding : printed) {
            seen.insert(finding.at("code").get<std::string>());
        }
        const bool hasNewCode = seen.size() > known;
        if (isExhaustive) {
            EXPECT_EQ(runBscope({kUnrelatedLog, path}), printed);
        }
        if (isExhaustive || (hasNewCode && !citesExchanges)) {
            checkWindow({path}, printed, false);
        }
        if (isExhaustive || (hasNewCode && citesExchanges)) {
            checkWindow({path, kUnrelatedLog}, printed, citesExchanges);
        }
    }
    EXPECT_GE(codes.size(), 30U);
}

TEST_F(SameFindings, TheLinksOfLostOffsetsLeadToThatPartitionsOffset) {
    openSource(m_window, {QStringLiteral(BROKERSCOPE_SOURCE_DIR "/tests/proxy/scenarios/problem-offsets-lost.pcap.xz")},
               Page::Groups);
    const auto& events = m_groups.details().events();
    ASSERT_TRUE(becomesTrue(
        [&events] { return std::ranges::any_of(events.allEvents(), &InvestigationEvent::needsAttention); }));
    const InvestigationEvent lost = *std::ranges::find_if(events.allEvents(), &InvestigationEvent::needsAttention);
    m_groups.groupEvents().select(lost);
    const Finding finding = m_groups.details().finding();
    ASSERT_EQ(finding.code, "OFFSETS_LOST");
    Q_EMIT m_groups.details().links().clicked(FindingLinks::Link::Evidence);
    Inspector& inspector = m_groups.tables().inspector();
    ASSERT_TRUE(becomesTrue([&inspector] { return inspector.tree() != nullptr; }));
    const QModelIndex field = inspector.fieldTree().currentIndex();
    EXPECT_EQ(field.data().toString(), u"CommittedOffset");
    EXPECT_EQ(field.data(RawValueRole).toString(), u"-1");
    const std::string partition = field.siblingAtRow(0).data(RawValueRole).toString().toStdString();
    EXPECT_THAT(finding.message, ::testing::HasSubstr('-' + partition + " was committed at"));
}

}  // namespace
}  // namespace brokerscope
