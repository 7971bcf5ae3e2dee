brokerscope_test(FOLDER unit/core/groups LINKS core_groups core_requests core_investigation)
# Records as coordinators write them.
target_sources(unit_core_groups PRIVATE ${CMAKE_SOURCE_DIR}/tests/unit/core/storage/consumer_offsets/group_values.cpp)
