brokerscope_library(FOLDER core/lag LINKS core_groups PRIVATE_LINKS nlohmann_json::nlohmann_json)
