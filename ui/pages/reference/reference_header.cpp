#include "ui/pages/reference/reference_header.h"

#include "core/schema/definition_choice.h"
#include "core/schema/definition_releases.h"
#include "ui/pages/reference/reference_tables.h"
#include "ui/parts/version_story.h"
#include "ui/style/fonts.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/badge.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/chip_row.h"
#include "ui/widgets/version_slider.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QSignalBlocker>

#include <algorithm>

namespace brokerscope {

namespace {

constexpr int kReferenceSliderWidth = 260;
const QString kPreview = QStringLiteral("preview");

QString shownRange(const VersionRange& range) {
    return QString::fromStdString(range.toString());
}

QString listOf(const std::vector<std::string>& words) {
    QStringList list;
    for (const std::string& word : words) {
        list.append(QString::fromStdString(word));
    }
    return list.join(QStringLiteral(", "));
}

}  // namespace

ReferenceHeader::ReferenceHeader(const SchemaRegistry& registry, QWidget* parent)
    : QWidget(parent)
    , m_registry(registry)
    , m_title(new QLabel(this))
    , m_mark(new Badge({}, StatusKind::Warning, this))
    , m_facts(new ChipRow(this))
    , m_compose(new QPushButton(icon(QStringLiteral("compose")), tr("Compose request"), this))
    , m_response(new QPushButton(tr("Compose response"), this))
    , m_slider(new VersionSlider(this))
    , m_version(new QLabel(this))
    , m_release(new QComboBox(this))
    , m_story(new QLabel(this)) {
    m_story->setWordWrap(true);
    m_story->setForegroundRole(QPalette::PlaceholderText);
    m_title->setTextFormat(Qt::PlainText);
    followFont(*this, [this] {
        m_title->setFont(headingFont());
        m_version->setFont(headingFont());
    });
    followFontWidth(*m_slider, kReferenceSliderWidth);
    m_slider->setAccessibleName(tr("Version"));
    setUpReleases();
    connect(m_slider, &VersionSlider::versionChanged, this, [this](int version) {
        updateFacts();
        Q_EMIT versionChosen(version);
    });
    connect(m_compose, &QPushButton::clicked, this, &ReferenceHeader::composeWanted);
    connect(m_response, &QPushButton::clicked, this, [this] { Q_EMIT responseWanted(m_api->key, version()); });
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing / 2);
    layout->addLayout(makeTitleRow());
    layout->addLayout(makeVersionRow());
    layout->addWidget(m_story);
}

void ReferenceHeader::setUpReleases() {
    m_release->setAccessibleName(tr("Kafka release"));
    m_release->addItem(tr("All releases"), QString());
    for (const std::string& release : m_registry.releases()) {
        m_release->addItem(tr("Kafka %1").arg(QString::fromStdString(release)), QString::fromStdString(release));
    }
    m_release->addItem(tr("Next release (preview)"), kPreview);
    connect(m_release, &QComboBox::currentIndexChanged, this, [this] {
        takeRelease(version());
        Q_EMIT releaseChosen();
    });
}

QLayout* ReferenceHeader::makeTitleRow() {
    auto* row = new QHBoxLayout;
    row->setSpacing(Metrics::Margin);
    row->addWidget(m_title);
    row->addWidget(m_mark);
    row->addWidget(m_facts, 1);
    row->addWidget(m_compose);
    return row;
}

QLayout* ReferenceHeader::makeVersionRow() {
    auto* row = new QHBoxLayout;
    row->setSpacing(Metrics::Margin);
    row->addWidget(m_slider);
    row->addWidget(m_version);
    row->addWidget(m_release);
    row->addStretch(1);
    row->addWidget(m_response);
    return row;
}

SchemaChoice ReferenceHeader::choice() const {
    const QString release = m_release->currentData().toString();
    return release.isEmpty() ? SchemaChoice{{}, true} : SchemaChoice{release.toStdString(), release == kPreview};
}

void ReferenceHeader::setDefinitions(const ApiInfo* api, std::vector<std::string> definitions, int version) {
    m_api = api;
    m_definitions = std::move(definitions);
    m_title->setText(QString::fromStdString(api != nullptr ? api->name : m_definitions.front()));
    m_compose->setVisible(api != nullptr);
    m_response->setVisible(api != nullptr);
    takeRelease(version);
}

// The newest stable version of the request, where the release has one.
int ReferenceHeader::newestVersion() const {
    const SchemaChoice chosen = choice();
    const auto newest = newestStableVersion(m_registry, m_definitions.front(), {chosen.release, false});
    return newest && m_versions.contains(*newest) ? *newest : int{m_versions.max};
}

void ReferenceHeader::takeRelease(int version) {
    m_versions = {};
    for (const std::string& definition : m_definitions) {
        m_versions = m_versions.hull(m_registry.versionsOf(definition, choice()));
    }
    const QSignalBlocker blocker(m_slider);
    m_slider->setEnabled(!m_versions.isEmpty());
    if (!m_versions.isEmpty()) {
        m_slider->setVersions(m_versions.min, m_versions.max);
        m_slider->setVersion(m_versions.contains(version) ? version : newestVersion());
        const auto newest = m_registry.layout(m_definitions.front(), m_slider->version(), choice());
        const VersionRange flexible =
            newest ? (*newest)->spec->flexibleVersions.intersect(m_versions) : VersionRange::none();
        m_slider->setFirstFlexible(flexible.isEmpty() ? std::nullopt : std::optional<int>(flexible.min));
    }
    updateFacts();
}

int ReferenceHeader::version() const {
    return m_slider->version();
}

void ReferenceHeader::setVersion(int version) {
    if (m_versions.contains(version)) {
        m_slider->setVersion(version);
    }
}

void ReferenceHeader::showNewestVersion() {
    if (!m_versions.isEmpty()) {
        m_slider->setVersion(newestVersion());
    }
}

void ReferenceHeader::setRelease(const QString& release) {
    m_release->setCurrentIndex(m_release->findData(release));
}

QString ReferenceHeader::title() const {
    return m_title->text();
}

QString ReferenceHeader::facts() const {
    return m_facts->chips().join(QStringLiteral(" · "));
}

QString ReferenceHeader::mark() const {
    if (m_versions.isEmpty()) {
        return {};
    }
    const auto layout = m_registry.layout(m_definitions.front(), version(), choice());
    if (!layout) {
        return {};
    }
    const MessageSpec& spec = *(*layout)->spec;
    return spec.isPreview                                ? tr("preview")
           : spec.isUnstable(version())                  ? tr("unstable")
           : spec.deprecatedVersions.contains(version()) ? tr("deprecated")
                                                         : QString();
}

void ReferenceHeader::updateFacts() {
    QStringList facts;
    const auto spec = m_registry.spec(m_definitions.front(), choice());
    if (m_api != nullptr) {
        facts.append(tr("key %1").arg(m_api->key));
    } else if (spec && (*spec)->apiKey) {
        facts.append(tr("record type %1").arg(*(*spec)->apiKey));
    }
    facts.append(m_versions.isEmpty() ? tr("no versions") : tr("versions %1").arg(shownRange(m_versions)));
    if (spec) {
        const VersionRange flexible = (*spec)->flexibleVersions.intersect(m_versions);
        facts.append(flexible.isEmpty() ? tr("never flexible") : tr("flexible from %1").arg(flexible.min));
        if (!(*spec)->listeners.empty()) {
            facts.append(tr("listeners: %1").arg(listOf((*spec)->listeners)));
        }
        if (m_api != nullptr && m_api->clusterAction) {
            facts.append(tr("inter-broker or controller API"));
        }
        if (!(*spec)->component.empty() && m_api == nullptr) {
            facts.append(QString::fromStdString((*spec)->component));
        }
    }
    m_facts->setChips(facts);
    m_version->setText(m_versions.isEmpty() ? QStringLiteral("–") : QStringLiteral("v%1").arg(version()));
    const VersionStory story = m_api != nullptr ? versionStory(m_registry, m_api->key, version()) : VersionStory{};
    const QString releases = m_api != nullptr ? releasesText(m_api->key, version()) : QString();
    const QString line = releases.isEmpty() ? story.headline : QStringLiteral("%1 [%2]").arg(story.headline, releases);
    m_story->setText(m_versions.isEmpty() ? tr("Not available in this release.") : line);
    m_story->setToolTip((line + u'\n' + story.details).trimmed());
    m_compose->setEnabled(m_api != nullptr && m_api->request.contains(version()));
    m_response->setEnabled(m_compose->isEnabled());
    m_mark->setText(mark());
    m_mark->setVisible(!mark().isEmpty());
}

}  // namespace brokerscope
