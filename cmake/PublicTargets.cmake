# Brokerscope::core and Brokerscope::live (docs/development/library.md): the libraries of core/ without Qt, and all of them.
get_property(core_libraries GLOBAL PROPERTY brokerscope_core_libraries)
add_library(brokerscope_core INTERFACE)
add_library(Brokerscope::core ALIAS brokerscope_core)
# core/security/openssl_handle.h includes OpenSSL's headers.
target_link_libraries(brokerscope_core INTERFACE ${core_libraries} OpenSSL::Crypto)

if(BROKERSCOPE_QT)
  get_property(live_libraries GLOBAL PROPERTY brokerscope_live_libraries)
  add_library(brokerscope_live INTERFACE)
  add_library(Brokerscope::live ALIAS brokerscope_live)
  target_link_libraries(brokerscope_live INTERFACE ${live_libraries} brokerscope_core)
endif()
