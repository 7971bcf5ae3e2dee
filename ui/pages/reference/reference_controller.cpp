#include "ui/pages/reference/reference_controller.h"

#include "ui/pages/reference/reference_definition.h"
#include "ui/pages/reference/reference_list_model.h"

namespace brokerscope {

namespace {

const QString kReferenceState = QStringLiteral("reference/state");

struct FieldPlace {
    QString message;
    QString field;
    int version = 0;  // the newest that has it
    bool isRemoved = false;
};

void addFieldsOf(const MessageSpec& message, const StructSpec& structure, int newest, std::vector<FieldPlace>& all) {
    for (const FieldSpec& field : structure.fields) {
        const int version = std::min<int>(newest, field.versions.max);
        all.push_back({QString::fromStdString(message.name), QString::fromStdString(field.name), version,
                       version < message.validVersions.max});
        if (field.structure != nullptr) {
            addFieldsOf(message, *field.structure, version, all);
        }
    }
}

std::vector<FieldPlace> allFieldPlaces(const SchemaRegistry& registry) {
    std::vector<FieldPlace> fields;
    for (const ApiInfo& api : registry.apis()) {
        for (const auto& layout :
             {registry.request(api.key, api.request.max), registry.response(api.key, api.response.max)}) {
            if (layout) {
                addFieldsOf(*(*layout)->spec, (*layout)->spec->root, (*layout)->version, fields);
            }
        }
    }
    return fields;
}

}  // namespace

ReferenceController::ReferenceController(PageContext& context)
    : PageController(Page::Reference, ActionId::ShowReference, context)
    , m_page(new ReferencePage(context.reading.registry(), &context.window)) {
    on(ActionId::FilterReference, [this] { m_page->focusFilter(); });
    whenShown(ActionId::NextVersion, [this] { m_page->stepVersion(1); });
    whenShown(ActionId::PreviousVersion, [this] { m_page->stepVersion(-1); });
    whenShown(ActionId::NewestVersion, [this] { m_page->showNewestVersion(); });
    context.actions.on(ActionId::ShowInReference, this, [this, &context] {
        go({id(), context.workspace.location().object});
    });
    connect(m_page, &ReferencePage::composeWanted, this, [this](int apiKey, int version) {
        go({Page::Compose, {.apiKey = apiKey, .version = version}});
    });
    connect(m_page, &ReferencePage::responseWanted, this, [this](int apiKey, int version) {
        go({Page::Compose, {.apiKey = apiKey, .version = version}, -1, {{QStringLiteral("response"), true}}});
    });
}

void ReferenceController::show(const Location& location) {
    if (const ApiInfo* api = context().reading.registry().api(location.object.apiKey)) {
        m_page->showDefinition(QString::fromStdString(api->name + "Request"), location.object.version);
    } else if (const QString name = location.view[u"message"].toString(); !name.isEmpty()) {
        m_page->showDefinition(name, location.object.version);
        m_page->definition().showField(location.view[u"field"].toString(), name.endsWith(u"Response"));
    } else if (location.view.contains(u"error")) {
        m_page->showErrorCode(location.view[u"error"].toInt());
    } else if (const auto target = ReferenceTarget::fromText(location.view[u"target"].toString())) {
        m_page->showTarget(*target);
    }
}

void ReferenceController::restore(const WindowSettings& settings) {
    m_page->restoreState(settings.layouts.value(kReferenceState));
}

void ReferenceController::store(WindowSettings& settings) const {
    settings.layouts.insert(kReferenceState, m_page->state());
}

void ReferenceController::gatherFields() {
    m_fields.emplace();
    whenDone(onPool([&registry = context().reading.registry()] { return allFieldPlaces(registry); }), this,
             [this](const std::vector<FieldPlace>& places) {
                 std::vector<Destination>& fields = m_fields.emplace();
                 for (const FieldPlace& place : places) {
                     const QString detail = place.isRemoved
                                                ? tr("field of %1 up to v%2").arg(place.message).arg(place.version)
                                                : tr("field of %1").arg(place.message);
                     fields.push_back(destination(
                         place.field, detail,
                         {id(),
                          {.version = place.version},
                          -1,
                          {{QStringLiteral("message"), place.message}, {QStringLiteral("field"), place.field}}}));
                 }
                 Q_EMIT destinationsChanged();
             });
}

void ReferenceController::addDestinations(std::vector<Destination>& all) {
    for (const ErrorCodeInfo& error : context().reading.registry().errorCodes()) {
        all.push_back(destination(QString::fromStdString(error.name), tr("error %1").arg(error.code),
                                  {.page = id(), .view = {{QStringLiteral("error"), error.code}}}));
    }
    const ReferenceListModel list(context().reading.registry());
    for (int section = 0; section < list.rowCount(); ++section) {
        for (int row = 0; row < list.rowCount(list.index(section, 0)); ++row) {
            const QModelIndex entry = list.index(row, 0, list.index(section, 0));
            const QString target = entry.data(ReferenceListModel::TargetRole).toString();
            const auto kind = ReferenceTarget::fromText(target).value_or(ReferenceTarget()).kind;
            const QString detail =
                kind == ReferenceTarget::Kind::Primitives ? tr("reference calculator: varint, string, uuid")
                : kind == ReferenceTarget::Kind::Partition || kind == ReferenceTarget::Kind::KeyPartition
                    ? tr("reference calculator")
                    : tr("reference");
            all.push_back(destination(entry.data().toString(), detail,
                                      {.page = id(), .view = {{QStringLiteral("target"), target}}}));
        }
    }
    for (const ApiInfo& api : context().reading.registry().apis()) {
        for (int version = api.request.min; version <= api.request.max; ++version) {
            const QString word = QStringLiteral("v%1").arg(version);
            all.push_back(destination(QString::fromStdString(api.name) + u' ' + word, tr("reference"),
                                      {id(), {.apiKey = api.key, .version = version}}));
            all.back().requiredWord = word;
        }
    }
    if (m_fields) {
        all.insert(all.end(), m_fields->begin(), m_fields->end());
    } else {
        gatherFields();
    }
}

}  // namespace brokerscope
