#include "ui/shell/page_list.h"

#include "ui/shell/cluster_controller.h"
#include "ui/shell/compose_controller.h"
#include "ui/shell/files_controller.h"
#include "ui/shell/groups_controller.h"
#include "ui/shell/proxy_controller.h"
#include "ui/shell/reference_controller.h"
#include "ui/shell/topics_controller.h"
#include "ui/shell/traffic_controller.h"

namespace brokerscope {

std::vector<std::unique_ptr<PageController>> makePageControllers(PageContext& context) {
    std::vector<std::unique_ptr<PageController>> all;
    all.push_back(std::make_unique<ClusterController>(context));
    all.push_back(std::make_unique<ComposeController>(context));
    all.push_back(std::make_unique<TrafficController>(context));
    all.push_back(std::make_unique<GroupsController>(context));
    all.push_back(std::make_unique<TopicsController>(context));
    all.push_back(std::make_unique<FilesController>(context));
    all.push_back(std::make_unique<ReferenceController>(context));
    all.push_back(std::make_unique<ProxyController>(context));
    return all;
}

}  // namespace brokerscope
