#include "ui/shell/page_list.h"

#include "ui/pages/cluster/cluster_controller.h"
#include "ui/pages/compose/compose_controller.h"
#include "ui/pages/files/files_controller.h"
#include "ui/pages/groups/groups_controller.h"
#include "ui/pages/reference/reference_controller.h"
#include "ui/pages/topics/topics_controller.h"
#include "ui/pages/traffic/traffic_controller.h"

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
    return all;
}

}  // namespace brokerscope
