/** Every tab, in its order. A new one is a file and a line here. */

import { changes } from "./changes";
import { connect } from "./connect";
import { dns } from "./dns/index";
import { install } from "./install";
import { manifests } from "./manifests";
import { map } from "./map";
import { plan } from "./plan";
import { report } from "./report";
import type { Tab } from "./tab";

export const TABS: readonly Tab[] = [manifests, dns, map, connect, plan, changes, report, install];
