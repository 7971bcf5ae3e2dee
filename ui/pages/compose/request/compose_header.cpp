#include "ui/pages/compose/request/compose_header.h"

#include "core/text/reference/layout_diff.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/compose/request/step_row.h"
#include "ui/pages/compose/request/target_box.h"
#include "ui/parts/request_draft.h"
#include "ui/parts/version_story.h"
#include "ui/style/fonts.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/behaviour/shortcut_tip.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/segmented_control.h"
#include "ui/widgets/version_slider.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>

#include <algorithm>

namespace brokerscope {

namespace {

constexpr int kSliderWidth = 230;
constexpr int kSliderStretch = 100;  // before the gap beside it
constexpr int kLeastTitle = 170;
constexpr int kMinTitleBesideSwitch = 110;

void markVersions(VersionSlider& slider, const SchemaRegistry& registry, const ApiInfo& api) {
    const auto differs = [](const auto& before, const auto& now) {
        return before && now && !layoutDiff(**before, **now).empty();
    };
    QList<int> changed;
    QList<int> unstable;
    QList<int> previews;
    for (int version = api.request.min; version <= composableVersions(registry, api).max; ++version) {
        if (differs(registry.request(api.key, version - 1), registry.request(api.key, version)) ||
            differs(registry.response(api.key, version - 1), registry.response(api.key, version))) {
            changed.append(version);
        }
        if (version > api.latestStable) {
            (version > api.request.max ? previews : unstable).append(version);
        }
    }
    slider.setMarks(changed, unstable, previews);
}

}  // namespace

ComposeHeader::ComposeHeader(const SchemaRegistry& registry, QWidget* parent)
    : QWidget(parent)
    , m_registry(registry)
    , m_title(new ElidedLabel({}, ElidedLabel::Rank::Heading, this))
    , m_slider(new VersionSlider(this))
    , m_version(new QLabel(this))
    , m_target(new TargetBox(this))
    , m_steps(new StepRow(this)) {
    followFont(*this, [this] {
        m_version->setFont(headingFont());
        setMinimumHeight(m_slider->sizeHint().height());  // also while the slider is hidden
    });
    m_slider->setMaximumWidth(kSliderWidth);
    connect(m_slider, &VersionSlider::versionChanged, this, [this](int version) {
        updateVersion();
        Q_EMIT versionChosen(version);
    });
    setUpSides();
    setUpSend();
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_title);
    layout->addWidget(m_slider, kSliderStretch);
    layout->addWidget(m_version);
    layout->addWidget(m_side);
    layout->addWidget(m_steps);
    layout->addStretch(1);
    layout->addWidget(m_cancel);
    layout->addWidget(m_target);
    layout->addWidget(m_overrides);
    layout->addWidget(m_send);
    layout->addWidget(m_proxy);
}

void ComposeHeader::setUpSides() {
    m_side = new SegmentedControl({tr("Request"), tr("Response")}, this);
    m_side->setAccessibleName(tr("Message to edit"));
    m_side->setToolTip(tr("Edit the request, or a copy of its response"));
    setTabOrder(m_slider, m_side);
    connect(m_side, &SegmentedControl::currentIndexChanged, this, [this](int side) { Q_EMIT sideChosen(side > 0); });
    m_proxy = new QPushButton(icon(QStringLiteral("proxy")), tr("Use in the proxy"), this);
    m_proxy->setToolTip(tr("Add a rule that makes these changes to the next response of this API"));
    m_proxy->hide();
}

void ComposeHeader::setResponse(bool isResponse) {
    const QSignalBlocker blocker(m_side);
    m_side->setCurrentIndex(isResponse ? 1 : 0);
    m_target->setVisible(!isResponse);
    m_send->setVisible(!isResponse);
    m_proxy->setVisible(isResponse);
}

void ComposeHeader::addTools(QWidget& tools) {
    static_cast<QHBoxLayout*>(layout())->insertWidget(layout()->indexOf(m_overrides), &tools);
    setTabOrder(m_target, &tools);
}

void ComposeHeader::setOverrideCount(std::size_t count) {
    m_overrides->setText(countText(count, tr("override"), tr("overrides")));
    m_overrides->setVisible(count > 0);
}

void ComposeHeader::setUpSend() {
    m_overrides = new QPushButton(icon(QStringLiteral("warning"), IconRole::Warning), {}, this);
    m_overrides->setFlat(true);
    m_overrides->setObjectName(QStringLiteral("overrides"));
    m_overrides->setToolTip(tr("Go to the next field that is not written as its value says, or not computed"));
    m_overrides->hide();
    connect(m_overrides, &QPushButton::clicked, this, &ComposeHeader::overridesClicked);
    m_send = new QPushButton(this);
    m_send->setDefault(true);
    m_send->setObjectName(QStringLiteral("send"));
    addShortcutToTip(*m_send, "Ctrl+Return");
    connect(m_send, &QPushButton::clicked, this, &ComposeHeader::sendRequested);
    m_cancel = new QPushButton(icon(QStringLiteral("stop")), tr("Cancel"), this);
    m_cancel->setToolTip(tr("Cancel the request"));
    addShortcutToTip(*m_cancel, "Ctrl+Return");
    connect(m_cancel, &QPushButton::clicked, this, &ComposeHeader::cancelRequested);
    setSendState(SendState::Ready);
}

void ComposeHeader::setSendState(SendState state) {
    m_state = state;
    const bool inFlight = state == SendState::InFlight;
    // The header holds the focus while Send is disabled, so that a repeated key presses no other button.
    const QWidget* focused = window()->focusWidget();
    if (inFlight && focused == m_send) {
        setFocus(Qt::OtherFocusReason);
    }
    m_send->setEnabled(!inFlight);
    if (!inFlight && (focused == this || focused == m_cancel)) {
        m_send->setFocus(Qt::OtherFocusReason);
    }
    m_cancel->setVisible(inFlight);
    if (inFlight) {
        return;
    }
    m_send->setText(state == SendState::Problems ? tr("Send anyway") : tr("Send"));
    m_send->setIcon(icon(QStringLiteral("send"), m_send->isDefault() ? IconRole::OnAccent : IconRole::Text));
    const QString destination = m_clusterName.isEmpty() ? tr("Send the request") : tr("Send to %1").arg(m_clusterName);
    m_send->setToolTip(state == SendState::Problems
                           ? tr("Kafka clients would not send this request. See the problems below the form")
                           : destination);
}

void ComposeHeader::beginQuestion(const QObject* button) {
    m_question = button;
    m_send->setDefault(false);
    setSendState(m_state);
}

void ComposeHeader::endQuestion(const QObject* button) {
    if (m_question == button) {
        m_question = nullptr;
        m_send->setDefault(true);
        setSendState(m_state);
    }
}

void ComposeHeader::setApi(int apiKey, int version) {
    m_apiKey = apiKey;
    updateTitle();
    m_target->setRouting(QString::fromStdString(Workbench::routingText(m_registry, apiKey)));
    updateSlider();
    setVersion(version);
}

void ComposeHeader::updateTitle() {
    const int key = m_bytesApi.value_or(m_apiKey);
    const ApiInfo* api = m_registry.api(key);
    m_title->setText(api ? QString::fromStdString(api->name) : tr("API %1").arg(key));
    const int minimum = m_side->isHidden() ? kLeastTitle : kMinTitleBesideSwitch;
    m_title->setMinimumWidth(std::min(minimum, m_title->sizeHint().width()));
}

void ComposeHeader::setBytesFacts(std::optional<std::int16_t> apiKey, std::optional<std::int16_t> version) {
    m_bytesApi = apiKey;
    m_bytesVersion = version;
    m_slider->setEnabled(!version);
    updateTitle();
    updateVersion();
}

void ComposeHeader::setCluster(const ClusterView& view) {
    m_view = view;
    m_target->setSnapshot(view.snapshot);
    updateSlider();
    updateVersion();
}

void ComposeHeader::updateSlider() {
    const ApiInfo* api = m_registry.api(m_apiKey);
    if (!api || api->request.isEmpty()) {
        return;
    }
    const QSignalBlocker blocker(m_slider);
    m_slider->setVersions(api->request.min, composableVersions(m_registry, *api).max);
    m_slider->setVisible(composableVersions(m_registry, *api).max > api->request.min);
    markVersions(*m_slider, m_registry, *api);
    m_slider->setFirstFlexible(api->flexibleSince ? std::optional<int>(*api->flexibleSince) : std::nullopt);
    if (m_view.versions) {
        const ApiUsability usable = apiUsability(m_registry, *m_view.versions, m_apiKey);
        m_slider->setBrokerVersions(usable.advertised.min, usable.advertised.max);
        m_slider->setServedFrom(usable.state == ApiState::RefusedBelow ? std::optional<int>(usable.servedFrom)
                                                                       : std::nullopt);
    } else {
        m_slider->clearBrokerVersions();
    }
}

int ComposeHeader::version() const {
    return m_slider->version();
}

void ComposeHeader::setVersion(int version) {
    {
        const QSignalBlocker blocker(m_slider);
        m_slider->setVersion(version);
    }
    updateVersion();
}

void ComposeHeader::updateVersion() {
    const ApiInfo* api = m_registry.api(m_apiKey);
    const bool isPreview = !m_bytesVersion && api != nullptr && version() > api->request.max;
    m_version->setText((isPreview ? tr("v%1 preview") : tr("v%1")).arg(m_bytesVersion.value_or(version())));
}

void ComposeHeader::setClusterName(const QString& name) {
    m_clusterName = name;
    setSendState(m_state);
}

void ComposeHeader::showFacts(int apiKey, const VersionStory& story) {
    QStringList facts{tr("API key %1").arg(apiKey)};
    if (m_view.versions) {
        const ApiUsability usable = apiUsability(m_registry, *m_view.versions, apiKey);
        const VersionRange& advertised = usable.advertised;
        const int min = usable.state == ApiState::RefusedBelow ? usable.servedFrom : advertised.min;
        facts.append(advertised.isEmpty()    ? tr("Not supported by the broker")
                     : min == advertised.max ? tr("Broker supports v%1").arg(min)
                                             : tr("Broker supports v%1–%2").arg(min).arg(advertised.max));
    }
    if (Workbench::isMutating(apiKey)) {
        facts.append(tr("Modifies the cluster"));
    }
    setToolTip(QStringList{facts.join(QStringLiteral(" · ")), story.headline, story.details}.join(u'\n').trimmed());
    setAccessibleDescription(toolTip());
}

}  // namespace brokerscope
