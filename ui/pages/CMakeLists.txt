brokerscope_ui_library(FOLDER ui/pages LINKS core_requests core_proxy ui_workspace PRIVATE_LINKS Qt6::Svg)
if(LINUX)
  target_link_libraries(ui_pages PRIVATE Qt6::DBus)
endif()
