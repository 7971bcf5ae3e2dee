brokerscope_widget_test(FOLDER unit/ui/pages LINKS ui_pages)
if(TARGET unit_ui_pages)
  # The rebalances that brokers were seen to do.
  target_sources(unit_ui_pages PRIVATE ${CMAKE_SOURCE_DIR}/tests/unit/core/groups/sources/known_rebalances.cpp
                                       ${CMAKE_SOURCE_DIR}/tests/unit/core/storage/consumer_offsets/group_values.cpp)
  if(LINUX)
    target_link_libraries(unit_ui_pages PRIVATE Qt6::DBus)
  endif()
endif()
