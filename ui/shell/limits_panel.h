#pragma once

#include "core/base/limit_names.h"

#include <QWidget>

#include <vector>

class QDoubleSpinBox;
class QFormLayout;

namespace brokerscope {

// The Limits tab of the Settings dialog: each limit under the name that diagnostics use. GUI thread.
class LimitsPanel : public QWidget {
    Q_OBJECT

public:
    explicit LimitsPanel(const Limits& limits, QWidget* parent = nullptr);

    // A limit whose field was not edited keeps its exact value.
    Limits limits() const;
    void restoreDefaults();

private:
    struct Field {
        const LimitName* limit = nullptr;
        QDoubleSpinBox* box = nullptr;
        double shown = 0;  // the initial value, as rounded by the box
    };

    void addField(QFormLayout& form, const LimitName& limit, const QString& help);

    Limits m_given;
    std::vector<Field> m_fields;
};

}  // namespace brokerscope
