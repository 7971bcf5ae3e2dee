#include "ui/shell/limits_panel.h"

#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/font_follower.h"

#include <QDoubleSpinBox>
#include <QFormLayout>
#include <QLabel>
#include <QVBoxLayout>

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>

namespace brokerscope {
namespace {

constexpr double kMebibyte = 1048576;
constexpr double kMaxMebibytes = 65536;
constexpr int kBoxWidth = 150;
constexpr int kHelpWidth = 420;

// The other limits apply only to commands and to loading definitions at start-up.
struct LimitHelp {
    std::string_view name;
    const char* text = "";
};
constexpr std::array kHelp{
    LimitHelp{"frame", QT_TR_NOOP("Max size of a request or response, and of a record batch in a file")},
    LimitHelp{"decompressed", QT_TR_NOOP("Max size of a record batch after decompression")},
    LimitHelp{"ratio", QT_TR_NOOP("Max compression ratio, checked after the first 16 MiB")},
    LimitHelp{"window", QT_TR_NOOP("Max zstd window size")},
    LimitHelp{"state", QT_TR_NOOP("Max size of the state rebuilt from an internal topic")},
    LimitHelp{"archiveSize", QT_TR_NOOP("Max size of a compressed file or archive after unpacking")},
    LimitHelp{"archiveRatio", QT_TR_NOOP("Max compression ratio of an archive, checked after the first 256 MiB")},
    LimitHelp{"archiveEntries", QT_TR_NOOP("Max entries in an archive")},
    LimitHelp{"archiveDepth", QT_TR_NOOP("Max layers of nested archives and compression")},
    LimitHelp{"nodes", QT_TR_NOOP("Max fields decoded per message; the rest is shown as bytes")},
    LimitHelp{"depth", QT_TR_NOOP("Max nesting depth of structures")},
    LimitHelp{"diagnostics", QT_TR_NOOP("Max diagnostics stored per message")},
};

double shownOf(const LimitName& limit, std::uint64_t value) {
    return static_cast<double>(value) / (limit.isBytes ? kMebibyte : 1);
}

}  // namespace

LimitsPanel::LimitsPanel(const Limits& limits, QWidget* parent) : QWidget(parent), m_given(limits) {
    auto* about = new QLabel(tr("Limits protect against malformed input. Changing one reconnects to the cluster."));
    about->setWordWrap(true);
    auto* form = new QFormLayout;
    form->setVerticalSpacing(Metrics::Spacing);
    for (const LimitHelp& help : kHelp) {
        const auto names = limitNames();
        addField(*form, *std::ranges::find(names, help.name, &LimitName::name), tr(help.text));
    }
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(Metrics::Margin, Metrics::Margin, Metrics::Margin, Metrics::Margin);
    layout->setSpacing(Metrics::Margin);
    layout->addWidget(about);
    layout->addLayout(form);
    layout->addStretch(1);
}

void LimitsPanel::addField(QFormLayout& form, const LimitName& limit, const QString& help) {
    const QString name = QString::fromUtf8(limit.name.data(), static_cast<qsizetype>(limit.name.size()));
    auto* box = new QDoubleSpinBox;
    box->setObjectName(name);
    box->setAccessibleName(name);
    box->setToolTip(help);
    box->setDecimals(limit.isBytes ? 2 : 0);
    box->setRange(limit.isBytes ? 0.01 : 1, limit.isBytes ? kMaxMebibytes : std::numeric_limits<int>::max());
    box->setSuffix(limit.isBytes ? tr(" MiB") : QString());
    box->setAlignment(Qt::AlignRight);
    followFontWidth(*box, kBoxWidth);
    box->setValue(shownOf(limit, m_given.*limit.member));
    auto* text = new QLabel(help);
    text->setWordWrap(true);
    text->setMinimumWidth(kHelpWidth);
    auto* row = new QHBoxLayout;
    row->setSpacing(Metrics::Margin);
    row->addWidget(box);
    row->addWidget(text, 1);
    form.addRow(name, row);
    m_fields.push_back({&limit, box, box->value()});
}

void LimitsPanel::restoreDefaults() {
    for (const Field& field : m_fields) {
        field.box->setValue(shownOf(*field.limit, Limits().*field.limit->member));
    }
}

Limits LimitsPanel::limits() const {
    Limits limits = m_given;
    for (const Field& field : m_fields) {
        if (field.box->value() != field.shown) {
            const double unit = field.limit->isBytes ? kMebibyte : 1;
            limits.*field.limit->member = static_cast<std::uint64_t>(std::llround(field.box->value() * unit));
        }
    }
    return limits;
}

}  // namespace brokerscope
