brokerscope_library(FOLDER core/findings LINKS core_groups PRIVATE_LINKS nlohmann_json::nlohmann_json)
